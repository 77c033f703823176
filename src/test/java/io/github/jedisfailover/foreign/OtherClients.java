package io.github.jedisfailover.foreign;

import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testsupport.Waits;
import io.github.jedisfailover.topology.NodeAddress;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import org.awaitility.Awaitility;
import org.jspecify.annotations.NullMarked;

/**
 * Measures the Sentinel port beside Redis Sentinel. The arguments are {@code gaps} or {@code
 * lookups}, and optionally the command line's jar of another build.
 */
@NullMarked
public final class OtherClients {
  private static final long QUIET_MILLIS = 8_000;
  private static final int WARM_UP_ROUNDS = 10;
  private static final int ROUNDS = 7;
  private static final int ROUND_SECONDS = 2;
  private static final byte[] LOOKUP =
      "SENTINEL GET-MASTER-ADDR-BY-NAME mymaster\r\n".getBytes(StandardCharsets.US_ASCII);

  private final List<PortWriter> writers = new ArrayList<>();
  private final Map<String, List<String>> rows = new LinkedHashMap<>();

  private OtherClients() {}

  public static void main(String[] args) throws IOException, InterruptedException {
    Awaitility.setDefaultTimeout(Waits.DEFAULT);
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    List<String> commandLine =
        args.length > 1
            ? List.of(java, "-jar", args[1])
            : List.of(
                java,
                "-cp",
                System.getProperty("java.class.path"),
                "io.github.jedisfailover.internal.program.cli.Main");
    switch (args.length == 0 ? "" : args[0]) {
      case "gaps" ->
          print(new OtherClients().gaps(commandLine), new OtherClients().gaps(List.of()));
      case "lookups" -> lookups(commandLine);
      default -> throw new IllegalArgumentException("Usage: gaps|lookups [cli.jar]");
    }
  }

  private static void print(Map<String, List<String>> ports, Map<String, List<String>> sentinels) {
    System.out.println(
        "| Client | Switchover | Writes lost in it | Crash | Crash after the loss |");
    ports.forEach(
        (client, cells) -> {
          System.out.print("| " + client + " |");
          List<String> others = sentinels.getOrDefault(client, List.of());
          for (int i = 0; i < cells.size(); i++) {
            System.out.print(" " + cells.get(i) + " / " + others.get(i) + " |");
          }
          System.out.println();
        });
  }

  private Map<String, List<String>> gaps(List<String> commandLine)
      throws IOException, InterruptedException {
    try (MeasuredGroup site = new MeasuredGroup(commandLine)) {
      site.start();
      Thread.sleep(QUIET_MILLIS);
      try {
        startWriters(site.ports(), site.directory());
        injectFaults(site);
      } finally {
        writers.forEach(PortWriter::close);
      }
    }
    return rows;
  }

  private void startWriters(List<NodeAddress> ports, Path directory) throws IOException {
    writers.add(PortWriter.php(ports, directory));
    writers.add(PortWriter.predis(ports, true, directory));
    writers.add(PortWriter.python(ports, false, directory));
    writers.add(PortWriter.ioredis(ports, directory));
    writers.add(PortWriter.lettuce(ports));
    for (JavaClient client : JavaClient.values()) {
      writers.add(
          PortWriter.of(
              client.name(),
              client.connect(new Client.Place(ports, MeasuredGroup.NAME, "", directory))));
    }
  }

  private void injectFaults(MeasuredGroup site) throws IOException, InterruptedException {
    RedisGroup group = site.group();
    RedisNode first = group.master();
    rest();
    site.switchover();
    await().ignoreExceptions().until(() -> "slave".equals(first.role()));
    RedisNode second = recordGaps(group, first);
    addColumn(writer -> "" + writer.lostOn(second).size());

    site.awaitReady();
    rest();
    second.kill();
    RedisNode third = recordGaps(group, second);

    second.startAsReplicaOf(third);
    site.awaitReady();
    site.killFirstPort();
    rest();
    third.kill();
    recordGaps(group, third);
  }

  private void rest() throws InterruptedException {
    awaitWrites();
    Thread.sleep(QUIET_MILLIS);
    writers.forEach(PortWriter::takeGapSeconds);
  }

  private void awaitWrites() {
    for (PortWriter writer : writers) {
      int before = writer.acknowledged().size();
      await("writes of " + writer).until(() -> writer.acknowledged().size() > before + 5);
    }
  }

  private RedisNode recordGaps(RedisGroup group, RedisNode former) {
    RedisNode master = group.awaitMasterOtherThan(former);
    awaitWrites();
    addColumn(writer -> String.format(Locale.ROOT, "%.1f", writer.takeGapSeconds()));
    return master;
  }

  private void addColumn(Function<PortWriter, String> cell) {
    writers.forEach(
        w -> rows.computeIfAbsent(w.name(), any -> new ArrayList<>()).add(cell.apply(w)));
  }

  private static void lookups(List<String> commandLine) throws IOException {
    try (MeasuredGroup ports = new MeasuredGroup(commandLine);
        MeasuredGroup sentinels = new MeasuredGroup(List.of())) {
      ports.start();
      sentinels.start();
      for (int i = 0; i < WARM_UP_ROUNDS; i++) {
        rate(ports);
      }
      double[] port = new double[ROUNDS];
      double[] sentinel = new double[ROUNDS];
      for (int i = 0; i < ROUNDS; i++) {
        port[i] = rate(ports);
        sentinel[i] = rate(sentinels);
      }
      System.out.printf(
          Locale.ROOT,
          "Ratio: %.2f%n",
          printMedian("Port", port) / printMedian("Sentinel", sentinel));
    }
  }

  private static double printMedian(String name, double[] rates) {
    Arrays.sort(rates);
    System.out.printf(
        Locale.ROOT,
        "%s: %.0f lookups per second (%.0f to %.0f)%n",
        name,
        rates[ROUNDS / 2],
        rates[0],
        rates[ROUNDS - 1]);
    return rates[ROUNDS / 2];
  }

  private static double rate(MeasuredGroup site) throws IOException {
    NodeAddress port = site.ports().get(0);
    byte[] reply = new byte[64];
    long began = System.nanoTime();
    int count = 0;
    while (System.nanoTime() - began < ROUND_SECONDS * 1_000_000_000L) {
      try (Socket socket = new Socket(port.host(), port.port())) {
        socket.setSoLinger(true, 0); // Sockets in TIME_WAIT would use up the local ports.
        socket.getOutputStream().write(LOOKUP);
        count += socket.getInputStream().read(reply) > 1 && reply[1] == '2' ? 1 : 0;
      }
    }
    return count * 1e9 / (System.nanoTime() - began);
  }
}
