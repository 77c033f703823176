package io.github.jedisfailover.testsupport;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;

/** Finds the jars of this build. The folder may also hold those of earlier versions. */
public final class BuiltJars {
  private BuiltJars() {}

  /** Returns the jar whose name has this text after the version, such as {@code -cli.jar}. */
  public static Path endingWith(String end) {
    Path jar = Path.of("target", "jedis-failover-" + System.getProperty("build.version") + end);
    assertThat(jar).as("the jar that mvn verify builds").isRegularFile();
    return jar;
  }
}
