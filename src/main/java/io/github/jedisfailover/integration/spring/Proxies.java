package io.github.jedisfailover.integration.spring;

import io.github.jedisfailover.integration.spring.internal.InterfaceProxy;
import java.lang.reflect.InvocationHandler;
import org.jspecify.annotations.NullMarked;

/** Implements interfaces whose methods differ between the supported versions of a library. */
@NullMarked
final class Proxies {
  private Proxies() {}

  /** The handler receives all methods except those of {@code Object}. */
  static <T> T of(Class<T> type, InvocationHandler handler) {
    return InterfaceProxy.of(type, handler);
  }
}
