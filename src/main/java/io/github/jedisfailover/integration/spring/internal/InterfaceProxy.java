package io.github.jedisfailover.integration.spring.internal;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import org.jspecify.annotations.NullMarked;

/** Implements interfaces whose methods differ between the supported versions of a library. */
@NullMarked
public final class InterfaceProxy {
  private InterfaceProxy() {}

  /** The handler receives all methods except those of {@code Object}. */
  public static <T> T of(Class<T> type, InvocationHandler handler) {
    InvocationHandler withIdentity =
        (self, method, arguments) ->
            switch (method.getName()) {
              case "equals" -> self == arguments[0];
              case "hashCode" -> System.identityHashCode(self);
              case "toString" -> type.getSimpleName() + " of Jedis Failover";
              default -> handler.invoke(self, method, arguments);
            };
    return type.cast(
        Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, withIdentity));
  }
}
