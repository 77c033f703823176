package io.github.jedisfailover.internal.base.settings;

import io.github.jedisfailover.internal.base.text.Checks;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Defines a setting of the client that has one value: its name, type, range, default and
 * description. The Java setter, the named setting and a change at run time all use this definition.
 *
 * @param <T> the type of the value
 */
@NullMarked
public final class TypedSetting<T> {
  private final Setting row;
  private final UnaryOperator<T> check;
  private final @Nullable T defaultValue;

  /** Says how the values of a setting are bound by Spring, parsed and checked. */
  record Kind<T>(Class<?> boundType, Function<Text, T> parser, Rule<T> rule) {
    Kind(Class<?> boundType, Function<Text, T> parser) {
      this(boundType, parser, (name, value) -> value);
    }
  }

  /** Returns a valid value, and throws {@link IllegalArgumentException} for any other. */
  interface Rule<T> {
    T check(String name, T value);
  }

  /**
   * @param byDefault the default as a user would write it
   */
  TypedSetting(String name, Kind<T> kind, String byDefault, String description) {
    check = checkOf(name, kind);
    defaultValue = kind.parser().apply(new Text(name, byDefault));
    row = rowOf(name, kind).about(description, byDefault).shown(config -> config.get(this));
  }

  /** Creates a setting without a default, which must only be read if it was given. */
  TypedSetting(String name, Kind<T> kind, String description) {
    check = checkOf(name, kind);
    defaultValue = null;
    row = rowOf(name, kind).about(description);
  }

  private static <T> UnaryOperator<T> checkOf(String name, Kind<T> kind) {
    return value -> kind.rule().check(name, Objects.requireNonNull(value, name));
  }

  private Setting rowOf(String name, Kind<T> kind) {
    return Setting.of(name, kind.boundType(), (d, t) -> d.client.set(this, kind.parser().apply(t)));
  }

  static Kind<Boolean> truth() {
    return new Kind<>(Boolean.class, Text::truth);
  }

  static Kind<Integer> number(int min, int max) {
    return new Kind<>(
        Integer.class, t -> t.number(min, max), (name, n) -> Checks.between(name, n, min, max));
  }

  static Kind<Duration> duration(Duration min, Duration max) {
    return new Kind<>(
        Duration.class, Text::duration, (name, time) -> Checks.between(name, time, min, max));
  }

  static <E extends Enum<E>> Kind<E> oneOf(Class<E> type) {
    return new Kind<>(type, t -> t.oneOf(List.of(type.getEnumConstants()), Enum::name));
  }

  /** Returns the name by which users give the setting. */
  public String name() {
    return row.name();
  }

  Setting row() {
    return row;
  }

  T defaultValue() {
    return Objects.requireNonNull(defaultValue, "The setting has no default");
  }

  T checked(T value) {
    return check.apply(value);
  }
}
