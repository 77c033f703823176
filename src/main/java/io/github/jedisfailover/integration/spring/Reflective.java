package io.github.jedisfailover.integration.spring;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Reads members of types that this library cannot name, or that differ between versions. {@link
 * SpringHints} must register each of them.
 */
@NullMarked
final class Reflective {
  private Reflective() {}

  static Optional<Class<?>> type(String name) {
    ClassLoader loader = Reflective.class.getClassLoader();
    return ClassUtils.isPresent(name, loader)
        ? Optional.of(ClassUtils.resolveClassName(name, loader))
        : Optional.empty();
  }

  /**
   * Calls a chain of getters, each on the declared result type of the previous one. Returns {@code
   * null} if a value is {@code null} or a getter does not exist.
   */
  static @Nullable Object get(Class<?> type, @Nullable Object target, String... getters) {
    Class<?> owner = type;
    Object value = target;
    for (String getter : getters) {
      Method method = value == null ? null : ReflectionUtils.findMethod(owner, getter);
      if (method == null) {
        return null;
      }
      ReflectionUtils.makeAccessible(method);
      value = ReflectionUtils.invokeMethod(method, value);
      owner = method.getReturnType();
    }
    return value;
  }

  /** Returns {@code null} if the field does not exist. */
  static @Nullable Object field(Object target, String name) {
    Field field = ReflectionUtils.findField(target.getClass(), name);
    if (field == null) {
      return null;
    }
    ReflectionUtils.makeAccessible(field);
    return ReflectionUtils.getField(field, target);
  }
}
