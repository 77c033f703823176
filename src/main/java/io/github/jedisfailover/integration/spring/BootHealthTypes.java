package io.github.jedisfailover.integration.spring;

import io.github.jedisfailover.integration.spring.internal.InterfaceProxy;
import io.github.jedisfailover.internal.base.jedis.ExpectedMember;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.aot.hint.MemberCategory;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Uses Boot's blocking or reactive health types by reflection, because Boot 3 and 4 have them in
 * different packages.
 *
 * @param prefix the package, with a final dot
 */
@NullMarked
record BootHealthTypes(String prefix, boolean reactive) {
  static final String BOOT_4 = "org.springframework.boot.health.contributor.";
  private static final String LOSS =
      "Boot's redis health check waits for a master during an outage";

  static BootHealthTypes of(String prefix, Object contributor) {
    return new BootHealthTypes(
        prefix,
        Reflective.type(prefix + "ReactiveHealthContributor")
            .filter(type -> type.isInstance(contributor))
            .isPresent());
  }

  private Class<?> type(String name) {
    return Reflective.type(prefix + name).orElseThrow();
  }

  private Class<?> indicator() {
    return type(reactive ? "ReactiveHealthIndicator" : "HealthIndicator");
  }

  private Class<?> composite() {
    return type(reactive ? "CompositeReactiveHealthContributor" : "CompositeHealthContributor");
  }

  /** Returns the methods that this class calls. */
  List<ExpectedMember> members() {
    String kind = reactive ? "Reactive" : "";
    String composite = prefix + "Composite" + kind + "HealthContributor";
    return List.of(
        ExpectedMember.method(prefix + kind + "HealthIndicator", "health", 0, LOSS),
        ExpectedMember.method(prefix + "Health", "down", 0, LOSS),
        ExpectedMember.method(prefix + "Health", "unknown", 0, LOSS),
        ExpectedMember.method(prefix + "Health$Builder", "build", 0, LOSS),
        ExpectedMember.method(composite, "getContributor", 1, LOSS),
        ExpectedMember.method(composite, "fromMap", 1, LOSS));
  }

  boolean isIndicator(Object contributor) {
    return indicator().isInstance(contributor);
  }

  /** Returns a {@code Health}, or a {@code Mono} of it. */
  Object health(Object indicator) {
    return invoke(ClassUtils.getMethod(indicator(), "health", new Class<?>[0]), indicator);
  }

  /**
   * @param factory a static method of {@code Health}, such as {@code down}
   */
  Object withStatus(String factory) {
    Object builder = invoke(ClassUtils.getMethod(type("Health"), factory), null);
    return invoke(ClassUtils.getMethod(builder.getClass(), "build"), builder);
  }

  /** The default methods of an indicator all call its one abstract method. */
  Object indicator(Supplier<Object> health) {
    return InterfaceProxy.of(
        indicator(),
        (self, method, arguments) ->
            method.isDefault()
                ? InvocationHandler.invokeDefault(self, method, arguments)
                : health.get());
  }

  @Nullable Object member(Object composite, String name) {
    return ReflectionUtils.invokeMethod(
        ClassUtils.getMethod(composite(), "getContributor", String.class), composite, name);
  }

  Object composite(Map<String, Object> members) {
    return invoke(ClassUtils.getMethod(composite(), "fromMap", Map.class), null, members);
  }

  private static Object invoke(Method method, @Nullable Object target, Object... arguments) {
    return Objects.requireNonNull(ReflectionUtils.invokeMethod(method, target, arguments));
  }

  /** Registers these types and proxies for a native image. */
  static final class Hints implements RuntimeHintsRegistrar {
    private static final List<String> INDICATORS =
        List.of("HealthIndicator", "ReactiveHealthIndicator");
    private static final List<String> OTHERS =
        List.of(
            "Health",
            "Health$Builder",
            "ReactiveHealthContributor",
            "CompositeHealthContributor",
            "CompositeReactiveHealthContributor");

    @Override
    public void registerHints(RuntimeHints hints, @Nullable ClassLoader loader) {
      hints.reflection().registerTypeIfPresent(loader, HealthWait.CONTEXT_PROPAGATION);
      for (String prefix : List.of(Boot3Health.PACKAGE, BOOT_4)) {
        for (String name : INDICATORS) {
          Reflective.type(prefix + name).ifPresent(hints.proxies()::registerJdkProxy);
          register(hints, loader, prefix + name);
        }
        OTHERS.forEach(name -> register(hints, loader, prefix + name));
      }
    }

    private static void register(RuntimeHints hints, @Nullable ClassLoader loader, String name) {
      hints.reflection().registerTypeIfPresent(loader, name, MemberCategory.INVOKE_PUBLIC_METHODS);
    }
  }
}
