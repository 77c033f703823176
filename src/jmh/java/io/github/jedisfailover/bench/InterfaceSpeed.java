package io.github.jedisfailover.bench;

import io.github.jedisfailover.comparison.ReadmeSettings;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.topology.NodeAddress;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntConsumer;

/**
 * Times each {@link Workload} through each interface on a {@link DelayedNetwork}. The clients take
 * turns with their peers in one JVM. An exception or a wrong reply fails the run. Options, in
 * addition to those of {@link DelayedNetwork#run(Options, Class)}:
 *
 * <ul>
 *   <li>{@code --replicas 2}: with 0, the peer is plain Jedis instead of Lettuce
 *   <li>{@code --workloads read,write,script,pipeline,transaction,cache,session}
 *   <li>{@code --interfaces client,asPool,RedisClient,spring}
 *   <li>{@code --settings default,durability=async}: each selects one more set of clients
 *   <li>{@code --bytes 100,100000}
 *   <li>{@code --threads 1,32,200,0}: 0 sends 1,000 small reads or writes per second
 *   <li>{@code --rounds N} (default 5), {@code --warm-up N} (default 6)
 *   <li>{@code --turn MILLIS} (default 400): a quarter of it for one thread, and half below 100
 * </ul>
 */
public final class InterfaceSpeed {

  private static final int PACED_RATE = 1_000;
  private static final int PACED_THREADS = 32;
  private static final int MANY_THREADS = 100;
  private static final int WARM_UP_MILLIS = 120;
  private static final int MORE_PEER_TURNS = 4;

  private final Options options;
  private final ServerMeter meter;
  private final int turnMillis;
  private final List<Row> rows = new ArrayList<>();
  private final List<Cell> cells = new ArrayList<>();

  private record Row(Workload workload, int bytes, Map<String, Runnable> requests) {}

  private InterfaceSpeed(Options options, ServerMeter meter) {
    this.options = options;
    this.meter = meter;
    turnMillis = options.number("--turn", 400);
  }

  public static void main(String[] args) throws IOException, InterruptedException {
    Options options =
        DelayedNetwork.options(
            args,
            "--replicas",
            "--workloads",
            "--interfaces",
            "--settings",
            "--bytes",
            "--threads",
            "--rounds",
            "--warm-up",
            "--turn");
    if (!DelayedNetwork.containsThisJvm()) {
      DelayedNetwork.run(options, InterfaceSpeed.class);
      return;
    }
    try (RedisServers servers = RedisServers.open()) {
      List<NodeAddress> nodes =
          DelayedNetwork.startGroup(servers, options.number("--replicas", ReadmeSettings.REPLICAS));
      DelayedNetwork.describe(servers, nodes.get(0));
      try (ServerMeter meter = new ServerMeter(nodes);
          Contenders contenders = new Contenders(nodes)) {
        new InterfaceSpeed(options, meter).run(contenders, nodes.size() == 1);
      }
    }
  }

  private void run(Contenders contenders, boolean alone) throws InterruptedException {
    List<String> settings =
        options.list("--settings", Contenders.DEFAULT + (alone ? "" : ",durability=async"));
    if (alone) {
      contenders.addJedis();
    } else {
      contenders.addLettuce();
    }
    List<String> interfaces =
        options.list("--interfaces", alone ? "client" : String.join(",", Contenders.INTERFACES));
    settings.forEach(setting -> contenders.addOurs(setting, interfaces));
    prepare(contenders, alone);
    warmUp();
    System.out.println(Cell.HEADER);
    for (int threads : options.numbers("--threads", "1,32,200,0")) {
      measure(threads);
    }
    settings.forEach(setting -> CellSummary.print(cells, setting));
  }

  private void prepare(Contenders contenders, boolean alone) {
    List<String> workloads =
        options.list("--workloads", "read,write,script,pipeline,transaction,cache,session");
    for (int bytes : options.numbers("--bytes", "100,100000")) {
      Values values = Values.ofSize(bytes);
      values.prepare(meter.master());
      workloads.stream()
          .map(Workload::named)
          .filter(workload -> workload.hasCommands() || !alone)
          .forEach(
              workload ->
                  rows.add(new Row(workload, bytes, contenders.requests(workload, values))));
    }
  }

  /** The smallest values make the most calls. */
  private void warmUp() throws InterruptedException {
    Map<String, IntConsumer> calls = new LinkedHashMap<>();
    for (Row row : rows) {
      row.requests().values().forEach(Runnable::run);
      if (isSmallest(row)) {
        row.requests()
            .forEach((name, request) -> calls.put(row.workload() + name, caller -> request.run()));
        // Our clients share most of their code, so the peer needs more turns than each of them.
        Runnable peer = row.requests().values().iterator().next();
        for (int i = 0; i < MORE_PEER_TURNS; i++) {
          calls.put(row.workload() + "peer" + i, caller -> peer.run());
        }
      }
    }
    try (Crowd crowd = new Crowd(PACED_THREADS, Thread::new)) {
      Rounds.warmUp(crowd, calls, options.number("--warm-up", 6), WARM_UP_MILLIS);
    }
  }

  private boolean isSmallest(Row row) {
    return rows.stream().noneMatch(other -> other.bytes() < row.bytes());
  }

  private void measure(int threads) throws InterruptedException {
    boolean paced = threads == Cell.PACED;
    int millis = turnMillis / (paced || threads >= MANY_THREADS ? 1 : threads == 1 ? 4 : 2);
    try (Crowd crowd = new Crowd(paced ? PACED_THREADS : threads, Thread::new)) {
      Pacer pacer = new Pacer(crowd, paced ? PACED_RATE : Pacer.SATURATED);
      for (Row row : rows) {
        boolean single = row.workload() == Workload.READ || row.workload() == Workload.WRITE;
        if (!paced || single && isSmallest(row)) {
          measure(row, threads, name -> meter.turn(pacer, row.requests().get(name), millis));
        }
      }
    }
  }

  private void measure(Row row, int threads, Rounds.Measurement<ServerMeter.Turn> turn)
      throws InterruptedException {
    Set<String> clients = row.requests().keySet();
    Rounds<ServerMeter.Turn> rounds = Rounds.run(clients, options.number("--rounds", 5), turn);
    for (String client : clients) {
      Cell cell = Cell.of(row.workload(), row.bytes(), threads, client, rounds);
      cells.add(cell);
      System.out.println(cell);
    }
  }
}
