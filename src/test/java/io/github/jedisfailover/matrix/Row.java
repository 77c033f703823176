package io.github.jedisfailover.matrix;

import io.github.jedisfailover.testsupport.ChildJvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Tests on one server with one class path. A JVM of its own: the test kit starts the one server
 * that is named to it, and there is one Jedis on a class path.
 *
 * @param classPath of the tests; with another Jedis for a row with that
 */
record Row(Server server, String classPath) {
  private static final Path REPORTS = Path.of("target", "matrix").toAbsolutePath();
  private static final Duration LONGEST = Duration.ofMinutes(20);

  /**
   * Runs them, one after the other.
   *
   * @param tests classes, and methods as in {@code package.Class#method(types)}
   */
  Outcome run(List<String> tests) throws IOException, InterruptedException {
    Files.createDirectories(REPORTS);
    String name = toString().replaceAll("[, ]+", "-");
    Path log = REPORTS.resolve(name + ".txt");
    Path facts = REPORTS.resolve(name + ".properties");
    Files.deleteIfExists(facts);
    List<String> command =
        ChildJvm.commandWith(
            classPath, "-Xmx1g", "-Dredis.server=" + server.program().orElseThrow());
    command.addAll(List.of(RowMain.class.getName(), facts.toString()));
    command.addAll(tests);
    Process jvm =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()).start();
    try {
      boolean ended = jvm.waitFor(LONGEST.toSeconds(), TimeUnit.SECONDS);
      if (!ended || !Files.exists(facts)) {
        String end = ended ? "ended with " + jvm.exitValue() : "did not end";
        throw new IllegalStateException("its JVM " + end + ":\n" + Files.readString(log));
      }
      return Outcome.read(facts);
    } finally {
      jvm.destroy(); // in order, so that its servers end too
    }
  }

  @Override
  public String toString() {
    return server.name() + ", Jedis " + Outcome.jedis(classPath);
  }
}
