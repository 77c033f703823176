package io.github.jedisfailover.matrix;

import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The Jedis releases that Spring Boot 3.5, 4.0 and 4.1 use. The build copies their jars. */
public final class OtherJedis {
  private static final List<String> RELEASES = List.of("6.0.0", "7.0.0", "7.4.1");
  private static final Path JARS = Path.of("target", "jedis-releases").toAbsolutePath();

  private OtherJedis() {}

  /** Returns the current class path with the Jedis jar of each release, oldest first. */
  public static Stream<String> classPaths() {
    return RELEASES.stream().map(release -> with(JARS.resolve("jedis-" + release + ".jar")));
  }

  private static String with(Path jar) {
    return Stream.concat(
            Stream.of(jar.toString()),
            Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(entry -> !entry.matches(".*[/\\\\]jedis-\\d[^/\\\\]*\\.jar")))
        .collect(Collectors.joining(File.pathSeparator));
  }
}
