package io.github.jedisfailover.testsupport;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Builds the command of a short-lived JVM that has the classes of the tests. In the full tier, the
 * JVM maps the class archive of {@link ChildJvmRehearsal}, which halves the cost of its start.
 */
public final class ChildJvm {
  /** Only the build sets this, because only then are the archived classes up to date. */
  private static final String DIRECTORY = System.getProperty("build.childJvm");

  private ChildJvm() {}

  /** Returns {@code java} and its options, to which the caller adds the main class. */
  public static List<String> command(String... options) {
    return commandWith(classPath(), options);
  }

  /** The archive serves only a class path that begins with {@link #classPath()}. */
  public static List<String> commandWith(String classPath, String... options) {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"));
    if (isArchived() && classPath.startsWith(classPath())) {
      // A JVM that rejects the archive would report that on the standard output.
      command.addAll(List.of("-XX:SharedArchiveFile=" + archive(), "-Xlog:disable"));
    }
    command.addAll(List.of(options));
    command.addAll(List.of("-cp", classPath));
    return command;
  }

  /** Returns absolute paths. An archive needs jars in place of the directories of classes. */
  public static String classPath() {
    if (!isArchived()) {
      return Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator))
          .map(entry -> Path.of(entry).toAbsolutePath().toString())
          .collect(Collectors.joining(File.pathSeparator));
    }
    try {
      return Files.readString(Path.of(DIRECTORY, "class-path.txt"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static boolean isArchived() {
    return DIRECTORY != null && Files.exists(archive());
  }

  private static Path archive() {
    return Path.of(DIRECTORY, "classes.jsa");
  }
}
