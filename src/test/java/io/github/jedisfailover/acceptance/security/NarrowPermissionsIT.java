package io.github.jedisfailover.acceptance.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import ch.qos.logback.classic.Level;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.Workload;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.LogLines;
import io.github.jedisfailover.testsupport.Markers;
import io.github.jedisfailover.testsupport.Waits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.AbstractPipeline;
import redis.clients.jedis.AbstractTransaction;
import redis.clients.jedis.Response;

/** The default settings work with the manual's ACL users, and with users that can use no marker. */
@NullMarked
class NarrowPermissionsIT {
  private static final String USER = "app on >app-secret ";
  private static final String REQUIRED = " +ping +info +role";
  private static final String MARKERS = "jedis-failover-sent-*";
  private static final String WARNING = "cannot retry unanswered writes";

  private final RedisServers servers = RedisServers.open();
  private final LogLines log = LogLines.from(Level.WARN);

  @BeforeEach
  void requireMarkers() {
    assumeFalse(servers.binary().version().startsWith("6."), "markers need Redis 7");
  }

  @AfterEach
  void close() {
    log.close();
    servers.close();
  }

  @ParameterizedTest
  @CsvSource({"user, 15", "ACL SETUSER, 0"})
  void theManualsUsersWriteWithAMarkerThroughAFailover(String keyword, int database)
      throws IOException {
    RedisGroup group = servers.group(2);
    for (RedisNode node : group.nodes()) {
      setUser(node, documented(keyword, "app"));
      setUser(node, documented("user", "monitor"));
    }
    Map<String, String> monitor =
        Map.of("monitorUser", "monitor", "monitorPassword", "monitor-secret");
    try (RedisFailoverClient client =
        builder().nodes(group.addresses()).settings(monitor).build()) {
      RedisNode first = group.master();
      write(client, first);
      assertMarked(first, database, MARKERS);
      assertThat((List<?>) first.command("ACL", "LOG"))
          .map(Object::toString)
          .filteredOn(entry -> entry.contains("username, app") && !entry.contains("client|setinfo"))
          .as("only the narrow user is denied the query for another database")
          .hasSize(database == 0 ? 1 : 0)
          .allMatch(entry -> entry.contains("count, 1,") && entry.contains("object, select"));

      group.awaitReplicated();
      first.kill();
      RedisNode second = group.awaitMasterOtherThan(first);
      write(client, second);
      assertMarked(second, database, MARKERS);
    }
  }

  @Test
  void theDocumentedPermissionsAreEnoughForAMarker() {
    String rules = "+info +set +pexpireat +pexpiretime +del ~" + MARKERS;
    assertThat(Path.of("src/site/markdown/reference/redis-conf.md")).content().contains(rules);
    RedisNode server = server("~app:* +incr +multi +exec " + rules + REQUIRED);

    try (RedisFailoverClient client = builder().nodes(server.address()).build()) {
      write(client, server);
      assertMarked(server, 0, MARKERS);
    }
  }

  @Test
  void aPrefixPutsTheMarkerAmongTheUsersKeys() {
    RedisNode server = server("~app:* +@read +@write +@transaction" + REQUIRED);

    try (RedisFailoverClient client =
        builder()
            .nodes(server.address())
            .settings(Map.of("retryWritesKeyPrefix", "app:sent-"))
            .build()) {
      write(client, server);
      assertMarked(server, 0, "app:sent-*");
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "~app:* +@all",
        "~app:* %R~* +@all",
        "~app:* %W~* +@all",
        "~* +@all -@dangerous",
        "~* +@all -pexpireat",
        "~* +@all -pexpiretime",
        "~* +incr +multi +exec +ping +info +role",
        "~* +incr +set +multi +exec +ping +info +role"
      })
  void aUserThatCanUseNoMarkerWritesWithOneWarning(String rules) {
    RedisNode server = server(rules);

    try (RedisFailoverClient client = builder().nodes(server.address()).staticNodes().build()) {
      write(client, server);
    }

    assertThat(log.with(WARNING)).singleElement().asString().contains("Grant +");
    for (int database : List.of(0, Markers.DATABASE)) {
      for (String key : Markers.in(database, server, MARKERS)) {
        assertThat((Long) Markers.command(database, server, "PTTL", key)).isPositive();
      }
    }
  }

  @Test
  void aUserWithoutTransactionsWrites() {
    RedisNode server = server("~* +@read +@write" + REQUIRED);

    try (RedisFailoverClient client = builder().nodes(server.address()).build()) {
      increment(client, server);
      assertMarked(server, 0, MARKERS);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"resetkeys ~app:*", "-pexpireat", "-eval", "-select"})
  void writesContinueIfTheMarkersPermissionIsRevoked(String change) {
    RedisNode server = server("~* +@all");

    try (RedisFailoverClient client = builder().nodes(server.address()).build()) {
      write(client, server);
      setUser(server, "app " + change);
      transact(client);
      write(client, server);
    }
  }

  private static String documented(String keyword, String user) throws IOException {
    return Files.readString(Path.of("src/site/markdown/security.md"))
        .lines()
        .filter(line -> line.startsWith(keyword + " " + user + " on "))
        .findFirst()
        .orElseThrow()
        .substring(keyword.length() + 1);
  }

  private static void setUser(RedisNode node, String rules) {
    node.command("ACL", ("SETUSER " + rules).split(" "));
  }

  private RedisNode server(String rules) {
    RedisNode server = servers.start();
    setUser(server, USER + rules);
    return server;
  }

  private static RedisFailoverClient.Builder builder() {
    return RedisFailoverClient.builder()
        .user("app")
        .password("app-secret")
        .startTimeout(Waits.DEFAULT)
        .callTimeout(Waits.DEFAULT);
  }

  private static void write(RedisFailoverClient client, RedisNode master) {
    increment(client, master);
    transact(client);
  }

  /** Writes from several threads, which share a connection, and in a pipeline. */
  private static void increment(RedisFailoverClient client, RedisNode master) {
    long before = client.incr("app:count");
    Workload writers = Workload.start("incr", 8, (thread, turn) -> client.incr("app:count"));
    try (writers) {
      writers.awaitMore(200);
    }
    assertThat(writers.failures()).isEmpty();
    long expected = before + writers.answered();
    assertThat(master.command("GET", "app:count")).isEqualTo(Long.toString(expected));
    try (AbstractPipeline pipeline = client.pipelined()) {
      Response<Long> count = pipeline.incr("app:count");
      pipeline.sync();
      assertThat(count.get()).isEqualTo(expected + 1);
    }
  }

  private static void transact(RedisFailoverClient client) {
    try (AbstractTransaction transaction = client.multi()) {
      transaction.incr("app:transactions");
      assertThat(transaction.exec()).singleElement().isInstanceOf(Long.class);
    }
  }

  private void assertMarked(RedisNode master, int database, String pattern) {
    assertThat(Markers.in(database, master, pattern)).isNotEmpty();
    assertThat(master.calls("pexpireat")).isGreaterThan(1);
    assertThat(log.with(WARNING)).isEmpty();
  }
}
