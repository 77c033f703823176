package io.github.jedisfailover.released;

import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.testsupport.ChildJvm;
import io.github.jedisfailover.testsupport.Waits;
import io.github.jedisfailover.topology.NodeAddress;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.awaitility.core.ConditionTimeoutException;

/** Runs {@link LoadMain} with one version of the library. */
final class LoadProcess implements AutoCloseable {
  private static final int SECONDS = 60;

  private final Version version;
  private final Process process;
  private final Path output;
  private final String prefix;

  /**
   * The outcomes of the calls of one kind.
   *
   * @param unknown the number of writes that may have been applied
   * @param failures all other exceptions
   */
  record Calls(String kind, long answered, long unknown, long longestMillis, String failures) {
    static Calls parse(String line) {
      String[] words = line.split(" ", 5);
      return new Calls(
          words[0],
          Long.parseLong(words[1]),
          Long.parseLong(words[2]),
          Long.parseLong(words[3]),
          words[4]);
    }
  }

  /**
   * @param voters empty for node election
   * @param directory receives the output; its name must be unique among the clients
   */
  LoadProcess(
      Version version,
      NodeAddress[] nodes,
      NodeAddress[] voters,
      Path directory,
      boolean durable,
      String... jvmOptions) {
    this.version = version;
    this.prefix = directory.getFileName() + ":" + version + ":";
    this.output = directory.resolve("load-" + version);
    List<String> command = ChildJvm.commandWith(version.classPath(), jvmOptions);
    command.addAll(List.of("-Xmx128m", LoadMain.class.getName()));
    command.addAll(List.of(list(nodes), list(voters), prefix, Boolean.toString(durable)));
    command.add(version.setting(voters.length > 0));
    try {
      process =
          new ProcessBuilder(command)
              .redirectErrorStream(true)
              .redirectOutput(new File(output.toString()))
              .start();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String list(NodeAddress[] addresses) {
    return Arrays.stream(addresses).map(NodeAddress::toString).collect(Collectors.joining(","));
  }

  /** Stops the client gracefully, and returns the outcomes of its writes and then of its reads. */
  List<Calls> end() {
    try {
      process.getOutputStream().close();
      boolean ended = process.waitFor(SECONDS, TimeUnit.SECONDS);
      String text = Files.readString(output);
      if (!ended || process.exitValue() != 0) {
        throw new IllegalStateException("load of " + version + " failed:\n" + text);
      }
      return text.lines()
          .filter(line -> line.matches("(writes|reads) .*"))
          .map(Calls::parse)
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }

  /** The values of the writes that were acknowledged. Call it after {@link #end}. */
  List<String> acknowledged() throws IOException {
    return printed(LoadMain.ACKNOWLEDGED);
  }

  /** The messages of the writes with an unknown outcome. Call it after {@link #end}. */
  List<String> unknownOutcomes() throws IOException {
    return printed(LoadMain.UNKNOWN);
  }

  Version version() {
    return version;
  }

  /** The prefix of every value that this client writes. */
  String prefix() {
    return prefix;
  }

  /** Asks a client with node election for its role, followed by its health problems. */
  String status() throws IOException {
    int known = printed(LoadMain.STATUS).size();
    process.getOutputStream().write('?');
    process.getOutputStream().flush();
    try {
      return await()
          .atMost(Waits.JVM_START)
          .until(() -> printed(LoadMain.STATUS), all -> all.size() > known)
          .get(known);
    } catch (ConditionTimeoutException e) {
      throw new IllegalStateException(
          "The " + this + " has no status:\n" + Files.readString(output), e);
    }
  }

  private List<String> printed(String label) throws IOException {
    return Files.readAllLines(output).stream()
        .filter(line -> line.startsWith(label))
        .map(line -> line.substring(label.length()))
        .toList();
  }

  @Override
  public void close() {
    process.destroyForcibly();
  }

  @Override
  public String toString() {
    return "client of the " + version + " version";
  }
}
