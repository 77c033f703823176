package io.github.jedisfailover.acceptance.safety;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.Stage;
import io.github.jedisfailover.acceptance.fixture.Workload;
import io.github.jedisfailover.acceptance.safety.ChaosLedger.Cause;
import io.github.jedisfailover.acceptance.safety.ChaosLedger.Write;
import io.github.jedisfailover.exceptions.SwitchoverFailedException;
import io.github.jedisfailover.internal.base.runtime.Entropy;
import io.github.jedisfailover.testing.LocalMonitors;
import io.github.jedisfailover.testing.LocalVoter;
import io.github.jedisfailover.testing.Partition;
import io.github.jedisfailover.testing.Readiness;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.Seeds;
import io.github.jedisfailover.topology.NodeAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Injects two random faults at a time while clients write. Each acknowledged write must exist at
 * the end, unless asynchronous replication explains its loss.
 *
 * <p>Use {@code -Drounds=200} for a longer run, {@code -Dchaos.seed=...} for other faults, and
 * {@code -Dchaos.first=40 -Drounds=1} for one specific round.
 */
@Tag("random")
class ChaosIT {
  private static final long SEED = Seeds.option("chaos.seed", 0).orElse(1);
  private static final int WRITERS = 4;
  private static final Duration LIMIT = Duration.ofSeconds(90);
  private static final String[] WAITS_FOR_A_REPLICA = {
    "--min-replicas-to-write", "1", "--min-replicas-max-lag", "1"
  };

  private final boolean partitions = Partition.missing().isEmpty();
  private final ChaosLedger ledger = new ChaosLedger();
  private final Map<Cause, Integer> lost = new EnumMap<>(Cause.class);
  private final Map<String, Long> earlier = new HashMap<>();
  private long written;
  private long mendedAt;

  private RedisGroup group;
  private LocalMonitors monitors;
  private RedisFailoverClient client;

  /** The faults that a round can inject. */
  private enum Fault {
    KILLED_MASTER,
    KILLED_REPLICA,
    EMPTIED_MASTER,
    FROZEN_MASTER,
    CUT_OFF_MASTER,
    RESTARTED_VOTER,
    SWITCHOVER;

    boolean kills() {
      return this == KILLED_MASTER || this == KILLED_REPLICA;
    }
  }

  @Test
  void noAcknowledgedWriteIsLostWithoutACause() {
    try (RedisServers servers = RedisServers.open()) {
      group = group(servers);
      monitors = LocalMonitors.start(servers, group, Stage.DOWN_AFTER);
      Readiness.await(group, monitors);
      client =
          RedisFailoverClient.builder()
              .masterName(LocalMonitors.NAME)
              .nodes(group.addresses())
              .monitor(monitors.observer())
              .callTimeout(Duration.ofSeconds(20))
              .build();
      try {
        Seeds.Range rounds =
            Seeds.chaos(3).run(round -> runRound(round, new Random(SEED * 1_000 + round)));
        System.out.printf("chaos: %s, %d writes, lost: %s%n", rounds, written, lost);
      } finally {
        client.close();
        monitors.close();
      }
    }
  }

  /** Gives each node its own IP address so that it can be partitioned separately. */
  private static RedisGroup group(RedisServers servers) {
    // The subnet is random, so that a partition does not affect concurrent tests.
    String network = "127." + Entropy.between(1, 254) + "." + Entropy.between(1, 254) + ".";
    List<RedisNode> nodes =
        IntStream.rangeClosed(2, 4)
            .mapToObj(i -> network + i)
            .map(host -> new NodeAddress(host, servers.ports().any(host)))
            .map(address -> servers.start(address, WAITS_FOR_A_REPLICA))
            .toList();
    nodes.stream().skip(1).forEach(n -> n.replicaOf(nodes.get(0)));
    nodes.forEach(n -> n.command("CONFIG", "REWRITE"));
    RedisGroup group = new RedisGroup(nodes);
    group.awaitInSync(nodes.get(0));
    return group;
  }

  private void runRound(long round, Random dice) throws InterruptedException {
    String key = "round:" + round;
    List<Fault> faults = List.of(any(dice), any(dice));
    try (Workload writes = Workload.start("chaos", WRITERS, (t, turn) -> write(key, t, turn))) {
      writes.awaitMore(100);
      List<Runnable> repairs = new ArrayList<>();
      List<Runnable> restarts = new ArrayList<>(); // These run last, as they wait for a reply.
      for (Fault fault : faults) {
        (fault.kills() ? restarts : repairs).add(begin(fault, dice));
        TimeUnit.MILLISECONDS.sleep(dice.nextInt(1_500)); // The start of the next fault is random.
      }
      TimeUnit.MILLISECONDS.sleep(dice.nextInt(4_000)); // The duration of the faults is random.
      repairs.forEach(Runnable::run);
      restarts.forEach(Runnable::run);
      mendedAt = System.nanoTime();
      await("the group is whole after " + faults).atMost(LIMIT).until(this::isWhole);
      writes.awaitMore(100);
    }
    group.awaitReplicated();
    account(round, faults, key);
  }

  private void write(String key, int thread, long turn) {
    String element = thread + "-" + turn;
    String before = master();
    client.sadd(key, element);
    ledger.acknowledged(element, before, master());
  }

  private String master() {
    return client.topology().current().master().map(m -> m.address().toString()).orElse("none");
  }

  private static Fault any(Random dice) {
    return Fault.values()[dice.nextInt(Fault.values().length)];
  }

  /** Injects the fault and returns the action that repairs it. */
  private Runnable begin(Fault fault, Random dice) {
    Optional<RedisNode> found = group.masters().stream().findFirst();
    if (found.isEmpty()) {
      return () -> {}; // No master responds because of the other fault.
    }
    RedisNode master = found.get();
    return switch (fault) {
      case KILLED_MASTER -> killed(master);
      case KILLED_REPLICA -> killed(group.nodes().get(dice.nextInt(group.nodes().size())));
      case EMPTIED_MASTER -> emptied(master);
      case FROZEN_MASTER -> frozen(master);
      case CUT_OFF_MASTER -> partitions ? cutOff(master) : frozen(master);
      case RESTARTED_VOTER -> restarted(monitors.voters().get(dice.nextInt(3)));
      case SWITCHOVER -> switchedOver();
    };
  }

  private Runnable killed(RedisNode node) {
    ledger.recordFault(Cause.KILLED, node.toString());
    node.kill();
    return () -> startIfDead(node);
  }

  private static void startIfDead(RedisNode node) {
    if (!node.isAlive()) {
      node.start();
    }
  }

  private Runnable emptied(RedisNode master) {
    ledger.recordFault(Cause.KILLED, master.toString());
    master.empty();
    return () -> {};
  }

  private Runnable frozen(RedisNode node) {
    if (!node.isAlive()) {
      return () -> {};
    }
    ledger.recordFault(Cause.CUT_OFF, node.toString());
    node.freeze();
    return () -> {
      if (node.isAlive()) {
        node.thaw();
      }
    };
  }

  private Runnable cutOff(RedisNode node) {
    ledger.recordFault(Cause.CUT_OFF, node.toString());
    Partition cut = Partition.open().around(node.address().host());
    return cut::close;
  }

  private static Runnable restarted(LocalVoter voter) {
    if (!voter.isRunning()) {
      return () -> {};
    }
    voter.stop();
    return voter::start;
  }

  private Runnable switchedOver() {
    try {
      client.switchover();
    } catch (SwitchoverFailedException e) {
      // The other fault caused the switchover to be rejected or aborted.
    }
    return () -> {};
  }

  private boolean isWhole() {
    List<RedisNode> masters = group.masters();
    return masters.size() == 1
        && monitors.voters().stream().allMatch(this::isCalm)
        && group.nodes().stream()
            .filter(n -> n != masters.get(0))
            .allMatch(n -> n.isInSyncWith(masters.get(0).address()));
  }

  /** A monitor may still replace a resumed master until it receives a reply from that master. */
  private boolean isCalm(LocalVoter voter) {
    long silence = Long.parseLong(field(voter, "last-ok-ping-reply"));
    boolean heard = TimeUnit.MILLISECONDS.toNanos(silence) < System.nanoTime() - mendedAt;
    return heard && field(voter, "flags").equals("master");
  }

  private static String field(LocalVoter voter, String name) {
    List<?> fields = (List<?>) voter.ask("MASTER", LocalMonitors.NAME);
    return fields.get(fields.indexOf(name) + 1).toString();
  }

  private void account(long round, List<Fault> faults, String key) {
    RedisNode master = group.master();
    monitors.awaitAgreement(group, master);
    Set<String> kept = client.smembers(key);
    long writes = ledger.count();
    Map<Cause, List<Write>> gone = ledger.settle(kept);
    System.out.printf("chaos %d: %s, %d writes, lost: ", round, faults, writes);
    gone.forEach((cause, all) -> System.out.printf("%d, %s; ", all.size(), cause.text));
    System.out.println(gone.isEmpty() ? "none" : "");
    assertThat(gone).as("seed %d, round %d, %s", SEED, round, faults).doesNotContainKey(Cause.NONE);
    earlier.forEach((old, size) -> assertThat(client.scard(old)).as(old).isEqualTo(size));
    earlier.put(key, (long) kept.size());
    gone.forEach((cause, all) -> lost.merge(cause, all.size(), Integer::sum));
    written += writes;
  }
}
