package io.github.jedisfailover.acceptance.durability;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.config.Durability;
import io.github.jedisfailover.config.MonitorConfig;
import io.github.jedisfailover.testing.LocalMonitors;
import io.github.jedisfailover.testsupport.ChildJvm;
import io.github.jedisfailover.topology.NodeAddress;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * A non-voting client in a separate JVM, which can be partitioned by its group ID. It sends fenced
 * and replicated writes and prints the time of each acknowledgement.
 */
final class WriterProcess implements AutoCloseable {
  static final List<Durability> PROMISES = List.of(Durability.FENCED, Durability.REPLICATED);

  private final Process process;
  private final Queue<Confirmed> confirmed = new ConcurrentLinkedQueue<>();

  private WriterProcess(Process process) {
    this.process = process;
    Thread reader = new Thread(this::read, "writer-process");
    reader.setDaemon(true);
    reader.start();
  }

  /**
   * An acknowledged write.
   *
   * @param nanos from {@link System#nanoTime()}, which all processes share on Linux
   */
  record Confirmed(Durability durability, long nanos) {
    static Confirmed parse(String line) {
      String[] words = line.split(" ");
      return new Confirmed(Durability.valueOf(words[0]), Long.parseLong(words[1]));
    }
  }

  static WriterProcess start(int groupId, List<NodeAddress> voters, NodeAddress... nodes) {
    List<String> command = new ArrayList<>();
    command.addAll(List.of("setpriv", "--regid", "" + groupId, "--clear-groups"));
    command.addAll(ChildJvm.command("-Xmx128m"));
    command.addAll(List.of(WriterProcess.class.getName(), list(voters), list(List.of(nodes))));
    try {
      return new WriterProcess(
          new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.DISCARD).start());
    } catch (IOException e) {
      throw new UncheckedIOException("cannot start " + command.get(0), e);
    }
  }

  private static String list(List<NodeAddress> addresses) {
    return addresses.stream().map(NodeAddress::toString).collect(Collectors.joining(","));
  }

  private void read() {
    try (BufferedReader out = process.inputReader(StandardCharsets.UTF_8)) {
      out.lines()
          .filter(l -> l.startsWith("FENCED ") || l.startsWith("REPLICATED "))
          .map(Confirmed::parse)
          .forEach(confirmed::add);
    } catch (IOException | UncheckedIOException e) {
      confirmed.clear(); // The process has exited.
    }
  }

  /** Returns the writes that were acknowledged since the last {@link #forget}. */
  List<Confirmed> confirmed() {
    return List.copyOf(confirmed);
  }

  void forget() {
    confirmed.clear();
  }

  @Override
  public void close() {
    process.destroyForcibly();
  }

  /**
   * @param args the monitors and the nodes, each as a comma-separated list
   */
  public static void main(String... args) throws InterruptedException {
    List<Thread> writers = new ArrayList<>();
    for (Durability durability : PROMISES) {
      Thread writer = new Thread(() -> write(durability, args[0], args[1]));
      writers.add(writer);
      writer.start();
    }
    for (Thread writer : writers) {
      writer.join();
    }
  }

  private static void write(Durability durability, String voters, String nodes) {
    try (RedisFailoverClient client =
        RedisFailoverClient.builder()
            .masterName(LocalMonitors.NAME)
            .nodes(nodes.split(","))
            .monitor(MonitorConfig.builder().voters(voters.split(",")).build())
            .durability(durability)
            .callTimeout(Duration.ofMillis(500))
            .build()) {
      for (long turn = 0; !Thread.currentThread().isInterrupted(); turn++) {
        try {
          client.set("turn:" + durability, Long.toString(turn));
          System.out.println(durability.name() + " " + System.nanoTime());
          TimeUnit.MILLISECONDS.sleep(2);
        } catch (InterruptedException e) {
          Thread.currentThread().interrupt();
        } catch (RuntimeException e) {
          System.out.println("refused " + Arrays.asList(e.toString().split("\n")));
        }
      }
    }
  }
}
