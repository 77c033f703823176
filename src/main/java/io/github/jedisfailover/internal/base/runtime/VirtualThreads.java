package io.github.jedisfailover.internal.base.runtime;

import org.jspecify.annotations.NullMarked;

/** Recognizes virtual threads in code that is compiled for Java 17. */
@NullMarked
public final class VirtualThreads {
  private static final ClassValue<Boolean> VIRTUAL =
      new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
          return type.getName().equals("java.lang.VirtualThread");
        }
      };

  private VirtualThreads() {}

  public static boolean is(Thread thread) {
    return VIRTUAL.get(thread.getClass());
  }
}
