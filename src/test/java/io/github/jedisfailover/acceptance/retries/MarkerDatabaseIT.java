package io.github.jedisfailover.acceptance.retries;

import static io.github.jedisfailover.acceptance.retries.RetryStage.KEY;
import static io.github.jedisfailover.acceptance.retries.RetryStage.OTHER_KEY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.LogLines;
import io.github.jedisfailover.testsupport.Markers;
import io.github.jedisfailover.testsupport.NeedsRedis7;
import io.github.jedisfailover.testsupport.Waits;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.params.SetParams;

/** The marker key is in the highest other database that every node has. */
@NullMarked
@NeedsRedis7("PEXPIRETIME")
class MarkerDatabaseIT {
  @AutoClose private final RedisServers servers = RedisServers.open();
  @AutoClose private final LogLines warnings = LogLines.from(Level.WARN);

  @Test
  void noWriteChangesWhatTheApplicationsDatabaseShows() {
    RedisGroup group = servers.group(2);
    try (RedisFailoverClient client = builder(group.nodes()).build()) {
      awaitMarkerOnlyIn(Markers.DATABASE, client, group.master());
      Stream.of(RetryPath.values()).forEach(path -> path.append(client, OTHER_KEY));

      assertThat(client.llen(OTHER_KEY)).isEqualTo(RetryPath.values().length);
      assertThat(client.dbSize()).isOne();
      assertThat(client.randomKey()).isEqualTo(OTHER_KEY);
      assertThat(client.eval("return redis.call('KEYS', '*')")).isEqualTo(List.of(OTHER_KEY));
      List<String> markers = Markers.at(group.master());
      client.flushDB();
      assertThat(Markers.at(group.master())).isEqualTo(markers).hasSize(1);
    }
  }

  @ParameterizedTest(name = "databases {0} and {1}, the application in {2}: {3}")
  @CsvSource({
    "64, 64, 0, 15",
    "16, 16, 15, 14",
    "16, 4, 0, 3",
    "2, 16, 1, 0",
    "1, 1, 0, 0",
    "16, 1, 0, 0"
  })
  void everyNodeHasTheDatabaseWithoutConfigGet(
      String atMaster, String atReplica, int application, int expected) {
    RedisNode master = servers.start("--databases", atMaster);
    RedisNode replica = replicaOf(master, "--databases", atReplica);
    List<RedisNode> nodes = List.of(master, replica);
    nodes.forEach(node -> node.command("ACL", "SETUSER", "default", "-config"));
    try (RedisFailoverClient client =
        builder(nodes).staticNodes().settings(Map.of("database", application)).build()) {
      awaitMarkerOnlyIn(expected, client, master);
      resynchronize(replica, master);

      assertThat(Markers.in(expected, replica, Markers.PATTERN)).isNotEmpty();
      assertThat(replica.info("stats")).containsEntry("unexpected_error_replies", "0");
      assertThat(warnings.with("retryWrites")).isEmpty();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"-eval", "-select"})
  void aUserWithoutTheScriptKeepsTheMarkerInItsDatabase(String rule) {
    RedisNode server = servers.start();
    server.command("ACL", "SETUSER", "app", "on", ">secret", "~*", "&*", "+@all", rule);
    try (RedisFailoverClient client =
        builder(List.of(server)).user("app").password("secret").build()) {
      client.set(KEY, "x");
      assertThat(Markers.in(0, server, Markers.PATTERN)).hasSize(1);
      assertThat(warnings.with("retryWrites")).isEmpty();
    }
  }

  /** The first two policies would evict a key in a database of its own before any other. */
  @ParameterizedTest
  @CsvSource({"allkeys-random, 0", "volatile-ttl, 0", "allkeys-lru, 15", "allkeys-lfu, 15"})
  void aFullCacheKeepsTheMarker(String policy, int database) {
    RedisNode server = servers.start("--maxmemory-policy", policy);
    server.command(
        "EVAL",
        """
        redis.call('SET', 0, string.rep('x', 1000))
        local value = redis.call('DUMP', 0)
        for i = 1, 5000 do redis.call('RESTORE', i, 3600000, value, 'IDLETIME', 60) end
        """,
        "0");
    server.command("CONFIG", "SET", "maxmemory", server.info("memory").get("used_memory"));
    try (RedisFailoverClient client = builder(List.of(server)).build()) {
      await()
          .until(
              () ->
                  client.del(KEY) == 0 && !Markers.in(database, server, Markers.PATTERN).isEmpty());
      long evicted = Long.parseLong(server.info("stats").get("evicted_keys"));
      long created = server.calls("pexpiretime");

      for (int i = 0; i < 100; i++) {
        client.set(KEY + i, "x".repeat(1000), SetParams.setParams().ex(3600));
      }

      assertThat(Long.parseLong(server.info("stats").get("evicted_keys"))).isGreaterThan(evicted);
      assertThat(server.calls("pexpiretime") - created).as("new marker keys").isLessThan(3);
    }
  }

  @Test
  void aNodeThatIsDownAtTheStartCanReturnWithFewerDatabases() {
    RedisNode master = servers.start();
    RedisNode replica = replicaOf(master);
    RedisNode absent = servers.start();
    absent.kill();
    try (RedisFailoverClient client =
        builder(List.of(master, replica, absent)).staticNodes().build()) {
      awaitMarkerOnlyIn(0, client, master);

      absent.start("--databases", "4");
      resynchronize(absent, master);

      await()
          .until(() -> client.del(KEY) == 0 && !Markers.in(3, absent, Markers.PATTERN).isEmpty());
    }
  }

  /** The master has the default delay of Redis before it takes the snapshot. */
  @Test
  void aReplicaThatJoinsUnannouncedWithOneDatabaseSurvives() {
    RedisNode master =
        servers.start("--repl-diskless-sync", "yes", "--repl-diskless-sync-delay", "5");
    RedisNode joining = servers.start("--databases", "1");
    try (RedisFailoverClient client = builder(List.of(master)).build()) {
      awaitMarkerOnlyIn(Markers.DATABASE, client, master);

      joining.replicaOf(master);

      await().until(() -> client.del(KEY) == 0 && joining.isInSyncWith(master.address()));
      assertThat(Markers.at(master)).isEmpty();
      assertThat(Markers.in(0, joining, Markers.PATTERN)).isNotEmpty();
    }
  }

  private static RedisFailoverClient.Builder builder(List<RedisNode> nodes) {
    return RedisFailoverClient.builder()
        .nodes(new RedisGroup(nodes).addresses())
        .startTimeout(Waits.DEFAULT);
  }

  private RedisNode replicaOf(RedisNode master, String... arguments) {
    RedisNode replica = servers.start(arguments);
    resynchronize(replica, master);
    return replica;
  }

  private static void resynchronize(RedisNode replica, RedisNode master) {
    long before = Long.parseLong(master.info("stats").get("sync_full"));
    replica.promote();
    replica.replicaOf(master);
    await().until(() -> replica.isInSyncWith(master.address()));
    assertThat(Long.parseLong(master.info("stats").get("sync_full"))).isGreaterThan(before);
  }

  /** On a busy machine, the first write may not wait for all nodes, and its key moves later. */
  private static void awaitMarkerOnlyIn(
      int database, RedisFailoverClient client, RedisNode master) {
    await()
        .untilAsserted(
            () -> {
              client.del(KEY);
              assertThat(master.info("keyspace")).containsOnlyKeys("db" + database);
            });
  }
}
