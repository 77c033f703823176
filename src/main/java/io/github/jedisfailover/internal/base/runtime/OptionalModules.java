package io.github.jedisfailover.internal.base.runtime;

import org.jspecify.annotations.NullMarked;

/**
 * Lets this module read its optional dependencies. Build tools leave them on the class path, which
 * a named module does not read. The descriptor cannot name JUnit, because Surefire would then move
 * a part of JUnit to the module path and fail.
 */
@NullMarked
public final class OptionalModules {
  private OptionalModules() {}

  /**
   * Must run before a class is loaded that uses such a dependency. It does nothing on the class
   * path.
   */
  public static void makeReadable() {
    Module own = OptionalModules.class.getModule();
    if (own.isNamed()) {
      own.addReads(own.getClassLoader().getUnnamedModule());
      own.getLayer().modules().forEach(own::addReads);
    }
  }
}
