package io.github.jedisfailover.released;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.ElectionStage;
import io.github.jedisfailover.internal.monitor.election.register.ElectionRecord;
import io.github.jedisfailover.internal.monitor.election.register.LabelledNode;
import io.github.jedisfailover.internal.monitor.election.register.Register;
import io.github.jedisfailover.internal.program.cli.Printed;
import io.github.jedisfailover.internal.program.cli.init.Shell;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.topology.NodeAddress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.Jedis;

/**
 * Starts the current start script on the files of a group that release 8ac13dbc set up with {@code
 * init} for three Redis 7.0 nodes.
 *
 * <p>The release's script wrote {@code state-at-first-start.conf}. Then {@code settle} chose the
 * first node, which was killed, replaced by the third, and restarted. The command {@code pause} ran
 * last. Each {@code state.conf} is the server's {@code CONFIG REWRITE} after that. The files have
 * fixed passwords in place of the generated ones, and the data files were not kept.
 */
class StartScriptStateIT {
  private static final Path FILES = Path.of("src/test/resources/released/start-script");
  private static final String FIRST_START = "state-at-first-start.conf";
  private static final String REWRITTEN = "state.conf";
  private static final String FIRST = "127.0.0.41:17001";
  private static final String MASTER = "127.0.0.43:17003";
  private static final List<String> NODES = List.of(FIRST, "127.0.0.42:17002", MASTER);

  @TempDir Path root;
  private RedisServers servers;
  private Moved moved;
  private Shell shell;

  @BeforeEach
  void open() throws IOException {
    servers = RedisServers.open();
    moved = new Moved(servers).away(NODES.toArray(String[]::new));
    shell = new Shell(root, "Redis 7.0");
    Printed.here("init", "--existing", "--output=" + root.resolve("current")).ends(0);
  }

  @AfterEach
  void close() {
    if (shell != null) {
      shell.close();
    }
    servers.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {FIRST_START, REWRITTEN})
  void theScriptKeepsTheStateAndIncludesTheSettings(String file) throws IOException {
    String stored = install(FIRST, file);

    start(FIRST).prints("Ready to accept connections");

    assertThat(setting(FIRST, Register.SETTING)).isEqualTo(stored);
    assertThat(setting(FIRST, "min-replicas-to-write")).isEqualTo("1");
    assertThat(setting(FIRST, "replicaof")).isEqualTo("127.0.0.1 1");
    assertThat(data(FIRST).resolve("state.conf")).content().contains('"' + stored + '"');
  }

  /** Only a comment in the state file shows that the server had an append-only file. */
  @ParameterizedTest
  @ValueSource(strings = {FIRST_START, REWRITTEN})
  void theScriptNoticesALostAppendOnlyFile(String file) throws IOException {
    install(FIRST, file);
    Files.writeString(data(FIRST).resolve("dump.rdb"), "outdated");

    assertThat(start(FIRST).ends(1)).contains("The append-only file is missing");
  }

  @Test
  void aClientContinuesTheStoredGroup() throws IOException {
    for (String node : NODES) {
      install(node, REWRITTEN);
      start(node).prints("Ready to accept connections");
    }
    ElectionRecord stored = register(MASTER).record();
    assertThat(stored.groupId()).isEqualTo("abc0ceed0c682578");
    assertThat(stored.term()).isEqualTo(1003);
    assertThat(stored.master()).isEqualTo(moved.now(MASTER));
    assertThat(stored.group().configEpoch()).isEqualTo(30_401);
    assertThat(stored.members().all())
        .containsExactlyInAnyOrderElementsOf(NODES.stream().map(moved::now).toList());
    assertThat(stored.labels())
        .map(LabelledNode::id)
        .containsExactly("3ff7c89c", "84fdc133", "a5481e23");
    assertThat(stored.paused()).isTrue();

    String nodes = NODES.stream().map(moved::text).collect(Collectors.joining(","));
    try (RedisFailoverClient client = client(nodes)) {
      await().until(() -> ElectionStage.leads(client));
      for (String node : NODES) {
        ElectionRecord record =
            await().until(() -> register(node).record(), now -> now.term() > stored.term());
        assertThat(record.groupId()).isEqualTo(stored.groupId());
        assertThat(record.members()).isEqualTo(stored.members());
        assertThat(record.labels()).isEqualTo(stored.labels());
        assertThat(record.group().configEpoch()).isGreaterThanOrEqualTo(30_401);
        assertThat(record.paused()).isTrue();
      }

      Printed.here(
              Map.of("JEDIS_FAILOVER_PASSWORD", "operator-password"),
              "resume",
              "--nodes=" + nodes,
              "--master-name=shop",
              "--user=operator",
              "--timeout=20s")
          .ends(0);

      await().ignoreExceptions().until(() -> client.set("key", "value"), "OK"::equals);
      assertThat(NODES)
          .map(node -> register(node).label())
          .containsExactly("a5481e23", "84fdc133", "3ff7c89c");
    }
  }

  private static RedisFailoverClient client(String nodes) {
    return RedisFailoverClient.builder()
        .settings(
            Map.of(
                "masterName", "shop",
                "nodes", nodes,
                "election", "nodes",
                "user", "app",
                "password", "app-password",
                "monitorUser", "monitor",
                "monitorPassword", "monitor-password",
                "startTimeout", "0s"))
        .build();
  }

  /** Copies a node's files below the root, and returns the stored {@code ignore-warnings}. */
  private String install(String node, String stateFile) throws IOException {
    Path own = FILES.resolve(Integer.toString(NodeAddress.parse(node).port()));
    Path etc = Files.createDirectories(etc(node));
    Files.copy(FILES.resolve("redis.conf"), etc.resolve("redis.conf"));
    Files.copy(FILES.resolve("users.acl"), etc.resolve("users.acl"));
    Files.writeString(
        etc.resolve("node.conf"),
        belowRoot(moved.text(Files.readString(own.resolve("node.conf")))));
    String recorded = Files.readString(own.resolve(stateFile));
    String state =
        FIRST_START.equals(stateFile) ? moved.text(recorded) : ElectionWord.move(recorded, moved);
    Files.writeString(Files.createDirectories(data(node)).resolve("state.conf"), belowRoot(state));
    return state.replaceFirst("(?s).*\nignore-warnings \"([^\"]*)\".*", "$1");
  }

  private String belowRoot(String text) {
    return text.replaceAll("/(etc|var/lib)/", Matcher.quoteReplacement(root.toString()) + "$0");
  }

  /** Uses the arguments of the release's systemd unit. */
  private Shell.Job start(String node) throws IOException {
    return shell.start(
        "exec sh current/start.sh '%s/state.conf' '%2$s/redis.conf' '%2$s/node.conf'"
            .formatted(data(node), etc(node)));
  }

  private Path etc(String node) {
    return root.resolve("etc/jedis-failover/shop-" + moved.now(node).port());
  }

  private Path data(String node) {
    return root.resolve("var/lib/redis-shop-" + moved.now(node).port());
  }

  private Register register(String node) {
    return Register.parse(setting(node, Register.SETTING));
  }

  private String setting(String node, String name) {
    NodeAddress address = moved.now(node);
    try (Jedis jedis =
        new Jedis(
            address.host(),
            address.port(),
            DefaultJedisClientConfig.builder()
                .user("operator")
                .password("operator-password")
                .build())) {
      return jedis.configGet(name).get(name);
    }
  }
}
