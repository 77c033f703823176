package io.github.jedisfailover.simulation;

import static org.awaitility.Awaitility.await;

import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Runs every {@code *SimulationTest} in a JVM of the lowest priority, and keeps the result in a
 * directory. The build starts it before the integration tests.
 *
 * <p>The simulations only compute, and the integration tests mostly wait. At this priority the
 * simulations get the idle processor time and do not delay a test that measures time. They have
 * their own clock, so it does not matter to them how late they run.
 */
public final class SimulationsProcess {
  private static final Path SOURCES = Path.of("src", "test", "java");
  private static final Path NICE = Path.of("/usr/bin/nice");

  private final Path lock;
  private final Path output;
  private final Path status;

  SimulationsProcess(Path directory) {
    lock = directory.resolve("lock");
    output = directory.resolve("output.txt");
    status = directory.resolve("status.txt");
  }

  /** Takes an empty directory for the result. The simulations end if the build ends first. */
  public static void main(String[] arguments) throws IOException, InterruptedException {
    ProcessHandle.current().parent().orElseThrow().onExit().thenRun(() -> System.exit(2));
    new SimulationsProcess(Path.of(arguments[0])).run();
  }

  void run() throws IOException, InterruptedException {
    List<String> command = java();
    command.add(SimulationsMain.class.getName());
    command.addAll(simulations());
    try (FileChannel running = openLock()) {
      running.lock(); // Closing the channel releases it, and so does the end of this JVM.
      Process process =
          new ProcessBuilder(command)
              .redirectErrorStream(true)
              .redirectOutput(output.toFile())
              .start();
      try {
        Files.writeString(status, Integer.toString(process.waitFor()));
      } finally {
        process.destroyForcibly();
      }
    }
  }

  /** Waits for the end of {@link #run()}, in whichever JVM, and returns the exit status. */
  String awaitStatus() throws IOException {
    await("the simulations start").atMost(Duration.ofMinutes(1)).until(() -> Files.exists(output));
    try (FileChannel running = openLock()) {
      running.lock();
      return Files.exists(status) ? Files.readString(status) : "unknown";
    }
  }

  String output() throws IOException {
    return Files.readString(output);
  }

  private FileChannel openLock() throws IOException {
    return FileChannel.open(lock, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
  }

  /** Finds the classes that the POM excludes from the unit tests. */
  static List<String> simulations() throws IOException {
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
    Stream.concat(
            Stream.of(System.getProperty("jacoco.agent", "").replace("\"", "")),
            ManagementFactory.getRuntimeMXBean().getInputArguments().stream())
        .filter(argument -> argument.startsWith("-javaagent:"))
        .limit(1)
        .forEach(command::add);
    System.getProperties().stringPropertyNames().stream()
        .filter(name -> name.startsWith("simulation."))
        .forEach(name -> command.add("-D" + name + "=" + System.getProperty(name)));
    command.addAll(List.of("-cp", System.getProperty("java.class.path")));
    return command;
  }
}
