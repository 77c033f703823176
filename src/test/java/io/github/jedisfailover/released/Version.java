package io.github.jedisfailover.released;

import io.github.jedisfailover.config.MonitorConfig;
import io.github.jedisfailover.testsupport.ChildJvm;
import io.github.jedisfailover.testsupport.MonitorMain;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;

/** The library version of a child JVM. Its main class always comes from the current tests. */
enum Version {
  RELEASED,
  PRESENT;

  private static final String RELEASED_CLASSES = System.getProperty("released.classpath", "");

  static boolean isReleasedThere() {
    return !RELEASED_CLASSES.isEmpty();
  }

  /**
   * With {@code -Dupgrade.readme=true}, the clients of each version have the settings of its
   * README. The release must be {@code 8bcd6835} or later.
   */
  static boolean followsReadme() {
    return Boolean.getBoolean("upgrade.readme");
  }

  /** Returns the JVM options that give {@link LoadMain} its settings. */
  List<String> settings() {
    if (!followsReadme()) {
      return List.of();
    }
    // The preset recommended and hungAfter belong to the same release.
    return supports(MonitorConfig.class, "hungAfter")
        ? List.of("-D" + LoadMain.PRESET + "=recommended")
        : List.of("-D" + LoadMain.PRESET + "=standard", "-D" + LoadMain.RETRY_WRITES + "=true");
  }

  Version other() {
    return this == PRESENT ? RELEASED : PRESENT;
  }

  /** Whether the release has a monitor setting, such as {@code copies} or {@code election}. */
  static boolean releaseSupports(String setting) {
    if (!PRESENT.supports(MonitorConfig.class, setting)) {
      throw new IllegalArgumentException("MonitorConfig has no method '" + setting + "'");
    }
    return RELEASED.supports(MonitorConfig.class, setting);
  }

  /** The history has no setting, so this method looks for its codec in the release's classes. */
  static boolean releaseKeepsHistory() {
    String codec = "io/github/jedisfailover/internal/monitor/election/register/HistoryText.class";
    return Arrays.stream(RELEASED_CLASSES.split(File.pathSeparator))
        .anyMatch(entry -> Files.exists(Path.of(entry, codec)));
  }

  private boolean supports(Class<?> config, String setting) {
    String[] entries = classPath().split(File.pathSeparator);
    try {
      URL[] urls = new URL[entries.length];
      for (int i = 0; i < entries.length; i++) {
        urls[i] = Path.of(entries[i]).toUri().toURL();
      }
      try (URLClassLoader loader = new URLClassLoader(urls, ClassLoader.getPlatformClassLoader())) {
        return Arrays.stream(loader.loadClass(config.getName()).getMethods())
            .anyMatch(method -> method.getName().equals(setting));
      }
    } catch (IOException | ClassNotFoundException e) {
      throw new IllegalStateException("Cannot load the " + this + " version", e);
    }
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
