package io.github.jedisfailover.matrix;

import io.github.jedisfailover.testsupport.ChildJvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Runs tests against one server with one class path. Each row needs its own JVM, because the test
 * kit uses one server executable per JVM and a class path has one Jedis release.
 *
 * @param classPath the class path of the tests, which determines the Jedis release
 * @param subject names the tests in the results
 */
record Row(Server server, String classPath, String subject) {
  private static final Path REPORTS = Path.of("target", "matrix").toAbsolutePath();
  private static final Duration LONGEST = Duration.ofMinutes(20);

  /**
   * Runs the tests sequentially.
   *
   * @param tests class names, or methods in the form {@code package.Class#method(types)}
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
      jvm.destroy(); // A graceful shutdown also stops the JVM's servers.
    }
  }

  @Override
  public String toString() {
    return server.name() + ", Jedis " + Outcome.jedis(classPath) + ", " + subject;
  }
}
