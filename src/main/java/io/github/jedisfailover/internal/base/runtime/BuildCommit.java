package io.github.jedisfailover.internal.base.runtime;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.NullMarked;

/** Names the commit from which the library was built, because releases share a version number. */
@NullMarked
public final class BuildCommit {
  private static final String UNKNOWN = "unknown";

  private BuildCommit() {}

  /** Appends the commit to a version. A build without Git has an unknown commit. */
  public static String after(String version) {
    return version + " (commit " + read() + ")";
  }

  /** The build writes this resource. Unlike the manifest, it remains in a shaded jar. */
  private static String read() {
    try (InputStream in = BuildCommit.class.getResourceAsStream("commit.txt")) {
      return in == null ? UNKNOWN : new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      return UNKNOWN;
    }
  }
}
