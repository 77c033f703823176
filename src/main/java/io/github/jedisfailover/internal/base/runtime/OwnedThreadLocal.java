package io.github.jedisfailover.internal.base.runtime;

import java.lang.ref.Reference;
import java.lang.ref.WeakReference;
import java.util.Collections;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/**
 * A thread-local variable whose values belong to the variable. A thread refers to its value only
 * weakly, so a container's thread does not keep an undeployed application's class loader alive.
 * Thread-safe.
 *
 * @param <T> the type of the values
 */
@NullMarked
public final class OwnedThreadLocal<T> {
  private final ThreadLocal<Reference<T>> references = new ThreadLocal<>();

  /** Keeps each value for as long as its thread keeps the reference. */
  private final Map<Reference<T>, T> values = Collections.synchronizedMap(new WeakHashMap<>());

  private final Supplier<T> initial;

  public OwnedThreadLocal(Supplier<T> initial) {
    this.initial = initial;
  }

  public T get() {
    Reference<T> reference = references.get();
    T value = reference == null ? null : reference.get();
    if (value == null) {
      value = initial.get();
      reference = new WeakReference<>(value);
      values.put(reference, value);
      references.set(reference);
    }
    return value;
  }
}
