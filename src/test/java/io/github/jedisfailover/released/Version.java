package io.github.jedisfailover.released;

import io.github.jedisfailover.testsupport.ChildJvm;
import io.github.jedisfailover.testsupport.MonitorMain;
import java.io.File;
import java.net.URI;
import java.nio.file.Path;

/**
 * The library version of a child JVM, and the settings of its client. Its main class always comes
 * from the current tests.
 */
enum Version {
  /** The latest release with the settings of its README. */
  RELEASED("preset=recommended"),

  /** Release 0.10.0 then has other defaults, and must be told to use node election. */
  RELEASED_WITHOUT_PRESET("election=nodes"),

  PRESENT("");

  private static final String RELEASED_CLASSES = System.getProperty("released.classpath", "");

  private final String setting;

  Version(String setting) {
    this.setting = setting;
  }

  static boolean isReleasedThere() {
    return !RELEASED_CLASSES.isEmpty();
  }

  /** Returns the client's {@code name=value} besides the nodes, or an empty string for none. */
  String setting(boolean voters) {
    return voters && this == RELEASED_WITHOUT_PRESET ? "" : setting;
  }

  Version other() {
    return this == PRESENT ? RELEASED : PRESENT;
  }

  String classPath() {
    if (this == PRESENT) {
      return ChildJvm.classPath();
    }
    URI tests =
        URI.create(
            MonitorMain.class.getProtectionDomain().getCodeSource().getLocation().toString());
    return RELEASED_CLASSES + File.pathSeparator + Path.of(tests);
  }
}
