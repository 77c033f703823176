package io.github.jedisfailover.integration.spring;

import java.lang.reflect.Field;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** Finds optional types and fields. {@link SpringMembers} has those that must exist. */
@NullMarked
final class Reflective {
  private Reflective() {}

  static Optional<Class<?>> type(String name) {
    ClassLoader loader = Reflective.class.getClassLoader();
    return ClassUtils.isPresent(name, loader)
        ? Optional.of(ClassUtils.resolveClassName(name, loader))
        : Optional.empty();
  }

  /** Reads a field that the target need not have. Returns {@code null} if it does not. */
  static @Nullable Object field(Object target, String name) {
    Field field = ReflectionUtils.findField(target.getClass(), name);
    if (field == null) {
      return null;
    }
    ReflectionUtils.makeAccessible(field);
    return ReflectionUtils.getField(field, target);
  }
}
