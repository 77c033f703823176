package io.github.jedisfailover.acceptance.startup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.ElectionStage;
import io.github.jedisfailover.exceptions.MasterUnavailableException;
import io.github.jedisfailover.testing.LocalMonitors;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.LogLines;
import io.github.jedisfailover.testsupport.RealSentinel;
import io.github.jedisfailover.testsupport.Waits;
import io.github.jedisfailover.topology.NodeAddress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** An address in {@code nodes} that leads to a Sentinel is named as such, with the remedy. */
@Tag("client")
class SentinelsInNodesIT {
  private static final String KIND = "a monitor or Sentinel, not a Redis server";
  private static final String REMEDY = "list them in 'sentinels'";

  private final ElectionStage stage = new ElectionStage(2);
  private final RedisServers servers = stage.servers();
  private final List<NodeAddress> nodes = List.of(stage.group().addresses());
  private final List<RealSentinel> sentinels = new ArrayList<>();
  private final LogLines log = LogLines.from(Level.WARN);

  enum Mode {
    NODE_ELECTION,
    NEVER_LEADING,
    STATIC_NODES,
    VOTER
  }

  @AfterEach
  void stop() {
    log.close();
    sentinels.forEach(RealSentinel::close);
    stage.close();
  }

  @ParameterizedTest
  @EnumSource
  void allAddressesAreSentinels(Mode mode) throws IOException {
    List<NodeAddress> all = sentinels(3, "");

    assertNamed(builder(mode, all));
    assertNamed(builder(mode, all.subList(0, 1)));
    assertNamed(builder(mode, all).settings(Map.of("password", "of-the-nodes")));
    assertThat(log.with("CONFIG")).isEmpty();
    assertThat(log.with("Master group")).isEmpty();
  }

  @ParameterizedTest
  @EnumSource
  void theSentinelsHaveAPassword(Mode mode) throws IOException {
    List<NodeAddress> all = sentinels(3, "secret");

    assertNamed(builder(mode, all).settings(Map.of("password", "secret")));
    if (!servers
        .binary()
        .serverName()
        .equalsIgnoreCase("valkey")) { // It reveals nothing before a login.
      assertNamed(builder(mode, all));
      assertNamed(builder(mode, all).settings(Map.of("password", "of-the-nodes")));
    }
  }

  @Test
  void theSentinelsHaveHostNamesAndRejectTheLogin() throws IOException {
    List<NodeAddress> named =
        sentinels(3, "").stream().map(each -> new NodeAddress("localhost", each.port())).toList();

    assertThatThrownBy(
            builder(Mode.NODE_ELECTION, named)
                    .settings(Map.of("user", "app", "password", "of-the-nodes"))
                ::build)
        .hasMessageContaining(REMEDY);
  }

  @Test
  void oneSentinelPreventsTheFirstElection() throws IOException {
    NodeAddress sentinel = sentinels(1, "").get(0);

    assertThatThrownBy(
            builder(Mode.NODE_ELECTION, List.of(nodes.get(0), nodes.get(1), sentinel))::build)
        .hasMessageContaining(sentinel + " is " + KIND);
  }

  @ParameterizedTest
  @EnumSource
  void aClientThatCanWorkWithOneSentinelStartsAndWarnsOnce(Mode mode) throws IOException {
    NodeAddress sentinel = sentinels(1, "").get(0);
    if (mode == Mode.NODE_ELECTION || mode == Mode.NEVER_LEADING) {
      stage.awaitHealthy(stage.client());
    }

    try (RedisFailoverClient redis =
        builder(mode, List.of(nodes.get(0), nodes.get(1), sentinel)).build()) {
      assertThat(redis.set("k", "v")).isEqualTo("OK");
      await().until(() -> !log.with(REMEDY).isEmpty());
    }
    assertThat(log.with(REMEDY)).singleElement().asString().contains(sentinel + " is " + KIND);
  }

  @ParameterizedTest
  @EnumSource(names = {"NODE_ELECTION", "STATIC_NODES"})
  void aSentinelThatRejectsTheLoginIsNamedAfterTheStart(Mode mode) throws IOException {
    NodeAddress sentinel = sentinels(1, "").get(0);
    stage.awaitHealthy(stage.client());
    stage
        .group()
        .nodes()
        .forEach(
            node -> node.command("ACL", "SETUSER", "app", "on", ">secret", "~*", "&*", "+@all"));

    try (RedisFailoverClient redis =
        builder(mode, List.of(nodes.get(0), nodes.get(1), nodes.get(2), sentinel))
            .settings(Map.of("user", "app", "password", "secret"))
            .build()) {
      assertThat(redis.set("k", "v")).isEqualTo("OK");
      await().until(() -> !log.with(REMEDY).isEmpty());
    }
    assertThat(log.with(REMEDY)).singleElement().asString().contains(sentinel + " is " + KIND);
  }

  @Test
  void theAddressesAreMonitors() {
    try (LocalMonitors monitors = LocalMonitors.builder(servers).start()) {
      assertNamed(builder(Mode.NODE_ELECTION, monitors.addresses()));
    }
  }

  @Test
  void theAddressesAreSentinelPorts() {
    List<NodeAddress> ports = List.of(freeAddress(), freeAddress(), freeAddress());
    ports.forEach(port -> stage.client(Map.of("sentinelPort.listen", port.toString())));

    assertNamed(builder(Mode.NODE_ELECTION, ports));
    assertNamed(builder(Mode.NODE_ELECTION, ports).settings(Map.of("password", "of-the-nodes")));
  }

  @Test
  void theRemedyWorks() throws IOException {
    Map<String, String> settings = Map.of("sentinels", joined(sentinels(3, "", nodes.get(0))));

    try (RedisFailoverClient redis =
        RedisFailoverClient.builder().startTimeout(Waits.DEFAULT).settings(settings).build()) {
      assertThat(redis.set("k", "v")).isEqualTo("OK");
    }
  }

  private static void assertNamed(RedisFailoverClient.Builder builder) {
    assertThatThrownBy(builder::build)
        .isInstanceOf(MasterUnavailableException.class)
        .message()
        .contains(KIND, REMEDY)
        .doesNotContain("CONFIG", "password");
  }

  private RedisFailoverClient.Builder builder(Mode mode, List<NodeAddress> addresses) {
    String monitor = freeAddress().toString();
    Map<String, String> settings =
        new HashMap<>(
            switch (mode) {
              case NODE_ELECTION -> Map.<String, String>of();
              case NEVER_LEADING -> Map.of("mayLead", "false");
              case STATIC_NODES -> Map.of("staticNodes", "true");
              case VOTER -> Map.of("monitors", monitor, "listen", monitor);
            });
    settings.put("nodes", joined(addresses));
    return RedisFailoverClient.builder().startTimeout(Waits.DEFAULT).settings(settings);
  }

  /** The Sentinels watch an address without a server, so that they do not manage the group. */
  private List<NodeAddress> sentinels(int count, String password) throws IOException {
    return sentinels(count, password, freeAddress());
  }

  private List<NodeAddress> sentinels(int count, String password, NodeAddress master)
      throws IOException {
    for (int i = 0; i < count; i++) {
      int port = freeAddress().port();
      Path file = servers.scratch("sentinel-" + port).resolve("sentinel.conf");
      Files.writeString(
          file,
          "port %d%nbind 127.0.0.1%nsentinel monitor mymaster %s %d 2%n"
              .formatted(port, master.host(), master.port()));
      RealSentinel sentinel = RealSentinel.startBy(servers.binary().path(), file, port);
      sentinels.add(sentinel);
      if (!password.isEmpty()) {
        sentinel.command("ACL", "SETUSER", "default", ">" + password);
      }
    }
    return sentinels.stream().map(RealSentinel::address).toList();
  }

  private NodeAddress freeAddress() {
    return new NodeAddress(RedisServers.LOOPBACK, servers.ports().any(RedisServers.LOOPBACK));
  }

  private static String joined(List<NodeAddress> addresses) {
    return addresses.stream().map(NodeAddress::toString).collect(Collectors.joining(","));
  }
}
