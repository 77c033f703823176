package io.github.jedisfailover.config;

import io.github.jedisfailover.internal.base.text.HomeDirectory;
import java.nio.file.Path;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;

/** Expands a leading {@code ~} in the path that a setter receives. */
@NullMarked
final class PathSetting {
  private PathSetting() {}

  static Path expanded(String setting, Path value) {
    String text = Objects.requireNonNull(value, setting).toString();
    String expanded = HomeDirectory.expand(setting, text);
    return expanded.equals(text) ? value : value.getFileSystem().getPath(expanded);
  }
}
