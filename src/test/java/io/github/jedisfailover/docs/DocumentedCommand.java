package io.github.jedisfailover.docs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.topology.NodeAddress;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A command of the pages, run through a shell with its very words; only the places in it
 * (addresses, files, the version) become those of the test. {@code commands.txt} says which test
 * runs which.
 *
 * @param text as on the page
 * @param test simple name of the class that runs it
 * @param end exit status, or {@code runs}: it goes on until it is stopped
 * @param prints what its output must contain
 */
public record DocumentedCommand(String text, String test, String end, Pattern prints) {
  private static final Path ROWS =
      PageCommands.ROOT.resolve("src/test/resources/docs/commands.txt");
  private static final Pattern ROW = Pattern.compile("(.+) => (\\w+) (\\d+|runs) (.+)");
  private static final String RUNS = "runs";
  private static final Duration PATIENCE = Duration.ofSeconds(90);
  private static final long POLL_MILLIS = 20;

  /** What a machine may lack; CI has it. */
  private static final Pattern OPTIONAL = Pattern.compile("(redis-cli|curl) .*");

  private static final int NOT_FOUND = 127;

  /** The rows of the file: the begin of commands, and what they must do. */
  static List<DocumentedCommand> rows() {
    try {
      return Files.readAllLines(ROWS).stream()
          .filter(l -> !l.isBlank() && !l.startsWith("#"))
          .map(DocumentedCommand::row)
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static DocumentedCommand row(String line) {
    Matcher row = ROW.matcher(line);
    assertThat(row.matches()).as(line).isTrue();
    return new DocumentedCommand(
        row.group(1), row.group(2), row.group(3), Pattern.compile(row.group(4)));
  }

  /** All but Maven's, each with the first row that it begins like; without one there is no test. */
  static List<DocumentedCommand> all() {
    List<DocumentedCommand> rows = rows();
    return PageCommands.all().stream()
        .filter(PageCommands.isMavens().negate())
        .map(
            text ->
                rows.stream()
                    .filter(r -> text.startsWith(r.text))
                    .findFirst()
                    .map(r -> new DocumentedCommand(text, r.test, r.end, r.prints))
                    .orElse(new DocumentedCommand(text, "", RUNS, Pattern.compile(""))))
        .toList();
  }

  /** Those that this test has to run, in the order of the pages. */
  public static List<DocumentedCommand> of(Class<?> test) {
    return all().stream().filter(c -> c.test.equals(test.getSimpleName())).toList();
  }

  /** Where the pages' nodes and monitors are here; their first node is the master. */
  public static Map<String, String> places(RedisGroup group, List<NodeAddress> monitors) {
    Map<String, String> places = new LinkedHashMap<>();
    List<RedisNode> nodes = new ArrayList<>(List.of(group.master()));
    nodes.addAll(group.replicas());
    for (int i = 0; i < nodes.size(); i++) {
      places.put("10.0.0." + (i + 1) + ":6379", nodes.get(i).toString());
      places.put("h" + (i + 1) + ":6379", nodes.get(i).toString());
    }
    for (int i = 0; i < monitors.size(); i++) {
      places.put("10.0.1." + (i + 1) + ":26379", monitors.get(i).toString());
      places.put("m" + (i + 1) + ":26379", monitors.get(i).toString());
    }
    return places;
  }

  /**
   * Runs it to its end, or until it has printed what it must, and fails if it does not.
   *
   * @return what it printed
   */
  public String run(Map<String, String> places, Map<String, String> environment)
      throws IOException, InterruptedException {
    Path output = Files.createTempFile("documented-command", ".txt");
    Process process = start(places, environment, Redirect.to(output.toFile()));
    try {
      long limit = System.nanoTime() + PATIENCE.toNanos();
      while (System.nanoTime() - limit < 0
          && !process.waitFor(POLL_MILLIS, TimeUnit.MILLISECONDS)
          && !(end.equals(RUNS) && prints.matcher(Files.readString(output)).find())) {
        // What is wrong when the time is up, is told below, with all that it printed.
      }
      String printed = Files.readString(output);
      boolean missing = !process.isAlive() && process.exitValue() == NOT_FOUND;
      assumeFalse(missing && OPTIONAL.matcher(text).matches(), "skipped: " + printed);
      assertThat(process.isAlive() ? RUNS : "" + process.exitValue())
          .as("end of %s%n%s", text, printed)
          .isEqualTo(end);
      assertThat(printed).as(text).containsPattern(prints);
      return printed;
    } finally {
      programs(process).forEach(ProcessHandle::destroyForcibly);
      process.onExit().join();
      Files.delete(output);
    }
  }

  /** Starts it; who starts ends it, with all its {@link #programs}. */
  public Process start(Map<String, String> places, Map<String, String> environment, Redirect output)
      throws IOException {
    // The optimizing compiler would only slow these short runs.
    String script =
        withAlias().replace("java -jar", "java -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -jar");
    for (Map.Entry<String, String> place : places.entrySet()) {
      script = script.replace(place.getKey(), place.getValue());
    }
    ProcessBuilder builder = new ProcessBuilder("bash", "-c", script);
    builder
        .environment()
        .merge("PATH", System.getProperty("java.home") + "/bin", (path, java) -> java + ":" + path);
    builder.environment().putAll(environment);
    return builder.redirectErrorStream(true).redirectOutput(output).start();
  }

  /** The pages define one and use it from then on. */
  private String withAlias() {
    return PageCommands.all().stream()
        .filter(a -> a.startsWith("alias " + text.split(" ")[0] + "="))
        .findFirst()
        .map(a -> "shopt -s expand_aliases\n" + a + "\n" + text)
        .orElse(text);
  }

  /** What runs in this shell, or the process itself if the shell made way for its program. */
  public static Stream<ProcessHandle> programs(Process shell) {
    List<ProcessHandle> programs = shell.descendants().toList();
    return programs.isEmpty() ? Stream.of(shell.toHandle()) : programs.stream();
  }

  @Override
  public String toString() {
    return text;
  }
}
