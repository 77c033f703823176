package io.github.jedisfailover.internal.base.jedis;

import io.github.jedisfailover.internal.base.runtime.Log;
import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A member of another library that is used by reflection, and that a later version may lack. It is
 * looked up at its first use. If it is missing, one warning names what no longer works, and each
 * access returns null. Thread-safe.
 */
@NullMarked
public final class ExpectedMember {
  private static final Log log = Log.of(ExpectedMember.class);
  private static final Set<String> REPORTED = ConcurrentHashMap.newKeySet();

  private final String type;
  private final String name;
  private final String loss;
  private final Function<Class<?>, Stream<? extends AccessibleObject>> search;
  private volatile @Nullable List<AccessibleObject> found; // It has at most one element.

  private ExpectedMember(
      String type,
      String name,
      String loss,
      Function<Class<?>, Stream<? extends AccessibleObject>> search) {
    this.type = type;
    this.name = name;
    this.loss = loss;
    this.search = search;
  }

  /**
   * @param loss the consequence of its absence, as a clause. Members with the same one share a
   *     warning.
   */
  public static ExpectedMember field(String type, String name, String loss) {
    return new ExpectedMember(
        type,
        name,
        loss,
        owner ->
            hierarchy(owner)
                .flatMap(each -> Stream.of(each.getDeclaredFields()))
                .filter(field -> field.getName().equals(name)));
  }

  /**
   * @param name the method's names in different versions, separated by bars, with the preferred one
   *     first
   */
  public static ExpectedMember method(String type, String name, int parameters, String loss) {
    return new ExpectedMember(
        type,
        name,
        loss,
        owner ->
            Stream.of(name.split("\\|"))
                .flatMap(one -> methods(owner).filter(method -> method.getName().equals(one)))
                .filter(method -> method.getParameterCount() == parameters && !method.isBridge()));
  }

  public static ExpectedMember constructor(String type, List<Class<?>> parameters, String loss) {
    return new ExpectedMember(
        type,
        "<init>",
        loss,
        owner ->
            Stream.of(owner.getDeclaredConstructors())
                .filter(one -> List.<Class<?>>of(one.getParameterTypes()).equals(parameters)));
  }

  private static Stream<Class<?>> hierarchy(Class<?> owner) {
    return Stream.iterate(owner, Objects::nonNull, Class::getSuperclass);
  }

  private static Stream<Method> methods(Class<?> owner) {
    return Stream.concat(
        hierarchy(owner).flatMap(each -> Stream.of(each.getDeclaredMethods())),
        Stream.of(owner.getMethods()));
  }

  public String type() {
    return type;
  }

  public boolean exists() {
    return resolve().isPresent();
  }

  public Optional<AccessibleObject> resolve() {
    List<AccessibleObject> known = found;
    if (known == null) {
      known = lookUp();
      found = known;
      if (known.isEmpty()) {
        reportLoss();
      }
    }
    return known.isEmpty() ? Optional.empty() : Optional.of(known.get(0));
  }

  private List<AccessibleObject> lookUp() {
    try {
      return search
          .apply(Class.forName(type, false, ExpectedMember.class.getClassLoader()))
          .filter(AccessibleObject::trySetAccessible)
          .limit(1)
          .map(AccessibleObject.class::cast)
          .toList();
    } catch (ClassNotFoundException | LinkageError e) {
      return List.of();
    }
  }

  /** Logs the warning, also for a member that exists but has an unexpected value. */
  public void reportLoss() {
    if (REPORTED.add(loss)) {
      log.warn(
          "{} is missing or has changed in this version, so {}. Use a supported version (see reference/compatibility.md in the manual)",
          this,
          loss);
    }
  }

  /** Reads the field or calls the method. Returns null if the target is null. */
  public @Nullable Object of(@Nullable Object target, @Nullable Object... arguments) {
    return target == null ? null : access(target, arguments);
  }

  /** Calls the constructor or the static method. */
  public @Nullable Object call(@Nullable Object... arguments) {
    return access(null, arguments);
  }

  public void set(Object target, Object value) {
    if (resolve().orElse(null) instanceof Field field) {
      try {
        field.set(target, value);
      } catch (IllegalAccessException | IllegalArgumentException e) {
        reportLoss();
      }
    }
  }

  private @Nullable Object access(@Nullable Object target, @Nullable Object... arguments) {
    AccessibleObject member = resolve().orElse(null);
    try {
      if (member instanceof Field field) {
        return field.get(target);
      }
      if (member instanceof Method method) {
        return method.invoke(target, arguments);
      }
      return member instanceof Constructor<?> creation ? creation.newInstance(arguments) : null;
    } catch (InvocationTargetException e) {
      if (e.getCause() instanceof Error error) {
        throw error;
      }
      throw e.getCause() instanceof RuntimeException own ? own : new IllegalStateException(e);
    } catch (ReflectiveOperationException | IllegalArgumentException e) {
      reportLoss();
      return null;
    }
  }

  @Override
  public String toString() {
    return type + "." + name;
  }
}
