package io.github.jedisfailover.acceptance.safety;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.Stage;
import io.github.jedisfailover.config.ReadFrom;
import io.github.jedisfailover.exceptions.OutcomeUnknownException;
import io.github.jedisfailover.testing.LocalMonitors;
import io.github.jedisfailover.testing.LocalVoter;
import io.github.jedisfailover.testing.Readiness;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.Release;
import io.github.jedisfailover.testsupport.Snapshots;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * A master restarts within the monitors' grace period. Its replicas resynchronize a moment later,
 * so any data that it lacks is lost unless a monitor checks it first.
 */
class ReturningMasterIT {
  private static final String[] KEYS =
      IntStream.range(0, 200).mapToObj(i -> "order:" + i).toArray(String[]::new);
  private static final Duration LIMIT = Duration.ofSeconds(60);

  /** The server configurations in which a restart without data is tested. */
  enum Kind {
    DEFAULTS(RedisServers::open, "5"),
    REDIS_6(RedisServers::carried, "5"),
    COPIES_AT_ONCE(RedisServers::open, "0");

    final Supplier<RedisServers> servers;
    final String syncDelay;

    Kind(Supplier<RedisServers> servers, String syncDelay) {
      this.servers = servers;
      this.syncDelay = syncDelay;
    }
  }

  /** Servers, three voters and a client. */
  private static final class Shop implements AutoCloseable {
    final RedisServers servers;
    final RedisGroup group;
    final LocalMonitors monitors;
    final RedisFailoverClient client;

    Shop(RedisServers servers, String... arguments) {
      this(servers, LIMIT, arguments);
    }

    Shop(RedisServers servers, Duration restartGrace, String... arguments) {
      this(servers, restartGrace, Map.of(), arguments);
    }

    Shop(
        RedisServers servers,
        Duration restartGrace,
        Map<String, String> settings,
        String... arguments) {
      this.servers = servers;
      RedisNode master = servers.start(arguments);
      List<RedisNode> replicas = List.of(servers.start(arguments), servers.start(arguments));
      replicas.forEach(r -> r.replicaOf(master));
      group = new RedisGroup(List.of(master, replicas.get(0), replicas.get(1)));
      group.awaitInSync(master);
      monitors =
          LocalMonitors.builder(servers)
              .downAfter(Stage.DOWN_AFTER)
              .settings((config, voter) -> config.restartGrace(restartGrace))
              .start()
              .watch(LocalMonitors.NAME, group);
      Readiness.await(group, monitors);
      client =
          RedisFailoverClient.builder()
              .masterName(LocalMonitors.NAME)
              .nodes(group.addresses())
              .monitor(monitors.observer())
              .readFrom(ReadFrom.MASTER)
              .callTimeout(LIMIT)
              .settings(settings)
              .build();
    }

    void write(String... keys) {
      for (String key : keys) {
        client.set(key, "paid");
      }
      group.awaitReplicated();
    }

    /** Counts the remaining keys after a write has succeeded and all replicas are in sync. */
    long left() {
      client.set("after", "x");
      await("the group is whole again").until(this::isWhole);
      return client.exists(KEYS);
    }

    private boolean isWhole() {
      List<RedisNode> masters = group.masters();
      return masters.size() == 1
          && group.nodes().stream()
              .filter(n -> n != masters.get(0))
              .allMatch(n -> n.isInSyncWith(masters.get(0).address()));
    }

    List<String> switches() {
      return monitors.events().stream().filter(e -> e.startsWith("+switch-master")).toList();
    }

    @Override
    public void close() {
      client.close();
      monitors.close();
      servers.close();
    }
  }

  /**
   * The resynchronization can be faster than any monitor, especially without a sync delay. Use
   * {@code -Demptied.rounds=10} to measure how often. Every second round has no restart grace.
   */
  @ParameterizedTest
  @EnumSource
  void dataSurvivesAnEmptyRestartInAtLeastHalfOfTheRounds(Kind kind) {
    int rounds = Integer.getInteger("emptied.rounds", 2);
    int kept = 0;
    for (int i = 0; i < rounds; i++) {
      try (Shop shop = new Shop(kind.servers.get(), i % 2 == 0 ? LIMIT : Duration.ZERO)) {
        shop.write(KEYS);
        RedisNode old = shop.group.master();
        old.kill();
        old.start("--repl-diskless-sync", "yes", "--repl-diskless-sync-delay", kind.syncDelay);
        kept += shop.left() == KEYS.length ? 1 : 0;
      }
    }
    System.out.printf("emptied, %s: all keys kept in %d of %d runs%n", kind, kept, rounds);
    assertThat(kept).isGreaterThanOrEqualTo(Math.max(1, rounds * 8 / 10));
  }

  @Test
  void aMasterThatRestartsFromAnOldSnapshotIsReplaced() {
    try (Shop shop = new Shop(RedisServers.open())) {
      RedisNode old = shop.group.master();
      shop.write(KEYS[0]);
      Snapshots.save(old);
      shop.write(KEYS);
      old.kill();
      old.start(
          "--repl-diskless-sync", "yes", "--repl-diskless-sync-delay", Kind.DEFAULTS.syncDelay);
      assertThat(shop.left()).isEqualTo(KEYS.length);
      assertThat(shop.group.master()).isNotSameAs(old);
    }
  }

  @Test
  void aMasterThatRestartsWithAllItsDataLosesNoWrite() {
    try (Shop shop = new Shop(RedisServers.open(), "--appendonly", "yes")) {
      RedisNode old = shop.group.master();
      shop.write(KEYS);
      old.kill();
      old.start();
      assertThat(shop.left()).isEqualTo(KEYS.length);
    }
  }

  @Test
  void aMasterThatRestartsWithACompleteSnapshotStaysTheMaster() {
    try (Shop shop = new Shop(RedisServers.open(), "--save", "3600", "1")) {
      RedisNode old = shop.group.master();
      Release.assume7(old, "replication history after a restart as master");
      old.command("CONFIG", "SET", "repl-ping-replica-period", "3600"); // It advances the offset.
      shop.write(KEYS);
      Snapshots.save(old);
      old.kill();
      await("the replicas cannot copy the next process")
          .until(() -> shop.group.replicas().stream().noneMatch(r -> r.isReplicaOf(old.address())));
      old.start();
      assertThat(shop.left()).isEqualTo(KEYS.length);
      assertThat(shop.group.master()).isSameAs(old);
    }
  }

  /** Without {@code copies}, the master need not prove that its append-only file is complete. */
  @Test
  void aMasterThatRestartsWithAllItsDataStaysTheMasterOfAsyncClients() {
    Map<String, String> async = Map.of("durability", "async");
    try (Shop shop = new Shop(RedisServers.open(), LIMIT, async, "--appendonly", "yes")) {
      RedisNode old = shop.group.master();
      shop.write(KEYS);
      old.kill();
      old.start();
      assertThat(shop.left()).isEqualTo(KEYS.length);
      assertThat(shop.group.master()).isSameAs(old);
      assertThat(shop.switches()).isEmpty();
    }
  }

  /** This simulates a power failure. */
  @ParameterizedTest(name = "append-only file: {0}, on 6.2: {1}")
  @CsvSource({"yes, false", "no, false", "yes, true", "no, true"})
  void persistedDataSurvivesARestartOfAllNodesAndMonitors(String appendOnly, boolean older) {
    RedisServers servers = older ? RedisServers.carried() : RedisServers.open();
    try (Shop shop = new Shop(servers, "--appendonly", appendOnly)) {
      shop.write(KEYS);
      if (appendOnly.equals("no")) {
        shop.group.nodes().forEach(Snapshots::save);
      }
      shop.monitors.voters().forEach(LocalVoter::stop);
      shop.group.nodes().forEach(RedisNode::kill);
      shop.group.nodes().parallelStream().forEach(RedisNode::start);
      shop.monitors.voters().parallelStream().forEach(LocalVoter::start);
      // A write can reach the restarted master just before the voters replace it.
      await()
          .ignoreException(OutcomeUnknownException.class)
          .until(() -> "OK".equals(shop.client.set("first", "x")));
      assertThat(shop.left()).isEqualTo(KEYS.length);
    }
  }
}
