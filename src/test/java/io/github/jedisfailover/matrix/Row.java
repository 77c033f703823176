package io.github.jedisfailover.matrix;

import io.github.jedisfailover.testsupport.ChildJvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.platform.launcher.core.LauncherFactory;

/**
 * Runs tests against one server with one class path. Each row needs its own JVM, because the test
 * kit uses one server executable per JVM and a class path has one Jedis release.
 *
 * @param classPath the class path of the tests, which determines the Jedis release
 * @param subject names the tests in the results
 * @param tags a JUnit tag expression that selects from the tests
 * @param tests class names, or methods in the form {@code package.Class#method(types)}
 */
record Row(Server server, String classPath, String subject, String tags, List<String> tests) {
  private static final Path REPORTS = Path.of("target", "matrix").toAbsolutePath();

  /**
   * Valkey 9.1 needs the most time. Its replicas load their first snapshot about a second after
   * they have received it, and some test classes start a new group for each case.
   */
  private static final Duration LONGEST = Duration.ofMinutes(30);

  /** Selects those of the tests that can run beside other JVMs. */
  Row(Server server, String classPath, String subject, List<String> tests) {
    this(server, classPath, subject, "!alone", tests);
  }

  /** Selects those of the tests that must run alone. */
  Row timeSensitive() {
    return new Row(server, classPath, subject + ", alone", "alone", tests);
  }

  boolean hasTests() {
    return LauncherFactory.create().discover(RowMain.request(tags, tests)).containsTests();
  }

  /** Runs the tests sequentially. */
  Outcome run() throws IOException, InterruptedException {
    if (server.program().isEmpty()) {
      return Outcome.notRun(server);
    }
    Files.createDirectories(REPORTS);
    String name = toString().replaceAll("[, ]+", "-");
    Path log = REPORTS.resolve(name + ".txt");
    Path facts = REPORTS.resolve(name + ".properties");
    Files.deleteIfExists(facts);
    List<String> command =
        ChildJvm.commandWith(
            classPath, "-Xmx1g", "-Dredis.server=" + server.program().orElseThrow());
    command.addAll(List.of(RowMain.class.getName(), facts.toString(), tags));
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
