package io.github.jedisfailover.internal.base.text;

import org.jspecify.annotations.NullMarked;

/** Expands a leading {@code ~} in a path setting, which no shell has done for a file or a URI. */
@NullMarked
public final class HomeDirectory {
  private HomeDirectory() {}

  /**
   * Returns the path with the home directory in place of a leading {@code ~}.
   *
   * @throws IllegalArgumentException for {@code ~user}, or if the JVM's user has no home directory
   */
  public static String expand(String setting, String path) {
    return expand(setting, path, System.getProperty("user.home", ""));
  }

  static String expand(String setting, String path, String home) {
    if (!path.startsWith("~")) {
      return path;
    }
    String rest = path.substring(1);
    if (!rest.isEmpty() && !rest.startsWith("/") && !rest.startsWith("\\")) {
      throw new IllegalArgumentException(
          setting
              + " must not start with ~user"
              + Shown.was(path)
              + ". Only ~/ is expanded; write the full path instead");
    }
    // Java 17 reports "?" for a user without an entry in /etc/passwd, as in many containers.
    if (home.isEmpty() || home.equals("?")) {
      throw new IllegalArgumentException(
          setting
              + " must not start with ~ because this JVM's user has no home directory"
              + Shown.was(path)
              + ". Write the full path instead");
    }
    return home + rest;
  }
}
