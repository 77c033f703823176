package io.github.jedisfailover.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs every {@code *SimulationTest} in a JVM of the lowest priority, beside the integration tests.
 *
 * <p>The simulations only compute, and the integration tests mostly wait. At this priority the
 * simulations get the idle processor time and do not delay a test that measures time. They have
 * their own clock, so it does not matter to them how late they run.
 */
class SimulationsIT {
  private static final Path SOURCES = Path.of("src", "test", "java");
  private static final Path NICE = Path.of("/usr/bin/nice");

  @Test
  void allSimulationsPass(@TempDir Path scratch) throws IOException, InterruptedException {
    List<String> simulations = simulations();
    assertThat(simulations).isNotEmpty();
    List<String> command = java();
    command.add(SimulationsMain.class.getName());
    command.addAll(simulations);
    Path output = scratch.resolve("output");

    Process process =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    try {
      int status = process.waitFor();
      String printed = Files.readString(output);
      assertThat(status).withFailMessage("Exit status %d:%n%s", status, printed).isZero();
      System.out.print(printed);
    } finally {
      process.destroyForcibly();
    }
  }

  /** Finds the classes that the POM excludes from the unit tests. */
  private static List<String> simulations() throws IOException {
    try (Stream<Path> files = Files.walk(SOURCES)) {
      return files
          .map(file -> SOURCES.relativize(file).toString())
          .filter(file -> file.endsWith("SimulationTest.java"))
          .map(file -> file.replace(".java", "").replace(File.separatorChar, '.'))
          .sorted()
          .toList();
    }
  }

  /** Passes on the settings of the simulations, and the coverage agent if there is one. */
  private static List<String> java() {
    List<String> command = new ArrayList<>();
    if (Files.isExecutable(NICE)) {
      command.addAll(List.of(NICE.toString(), "-n", "19"));
    }
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(
        List.of("-Xmx1g", "-Xmn256m", "-XX:+UseSerialGC", "-ea", "-Dfile.encoding=UTF-8"));
    ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
        .filter(argument -> argument.startsWith("-javaagent:"))
        .forEach(command::add);
    System.getProperties().stringPropertyNames().stream()
        .filter(name -> name.startsWith("simulation."))
        .forEach(name -> command.add("-D" + name + "=" + System.getProperty(name)));
    command.addAll(List.of("-cp", System.getProperty("java.class.path")));
    return command;
  }
}
