package io.github.jedisfailover.internal.program.cli;

import static io.github.jedisfailover.acceptance.fixture.ElectionStage.record;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.ElectionStage;
import io.github.jedisfailover.config.ReadFrom;
import io.github.jedisfailover.internal.monitor.election.register.ElectionRecord;
import io.github.jedisfailover.internal.monitor.election.register.Register;
import io.github.jedisfailover.internal.program.cli.console.Exit;
import io.github.jedisfailover.internal.program.cli.deployment.ConnectionOptions;
import io.github.jedisfailover.testing.Access;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testing.ReplicatedRedis;
import io.github.jedisfailover.testsupport.ChildJvm;
import io.github.jedisfailover.testsupport.NamedGroup;
import io.github.jedisfailover.testsupport.TlsAccess;
import io.github.jedisfailover.testsupport.Waits;
import io.github.jedisfailover.topology.NodeAddress;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;

/** The commands treat a node's host name, its address and its former address as one node. */
@Tag("programs")
class HostNamesIT {
  @TempDir private Path directory;

  private static String[] words(String command) {
    return (command + " --json --timeout 10s").split(" ");
  }

  private Printed run(NamedGroup pods, String command) throws IOException {
    List<String> line = ChildJvm.command(pods.jvmOptions());
    line.add(Main.class.getName());
    line.addAll(List.of(words(command)));
    return Printed.of(new ProcessBuilder(line).directory(directory.toFile()).start());
  }

  private static String nodes(NodeAddress... nodes) {
    return Stream.of(nodes).map(Object::toString).collect(Collectors.joining(",", " -n ", ""));
  }

  private static void assertShows(Printed status, NodeAddress... nodes) {
    assertThat(status.json().getAsJsonArray("nodes"))
        .as("%s", status)
        .extracting(node -> NodeAddress.parse(node.getAsJsonObject().get("address").getAsString()))
        .containsExactlyInAnyOrder(nodes);
  }

  private static void assertChanged(Printed change, RedisNode master) {
    assertThat(change.ends(Exit.FINE).json().getAsJsonArray("notFollowing")).isEmpty();
    assertThat(master.role()).isEqualTo("master");
  }

  private static void assertRecorded(NamedGroup pods) {
    ElectionRecord record = record(pods.group().master());
    assertThat(record.group().nodes().names()).isEqualTo(pods.addresses());
    assertThat(record.members().all()).containsExactlyInAnyOrder(pods.group().addresses());
  }

  private NamedGroup elected(RedisServers servers) throws IOException {
    NamedGroup pods = new NamedGroup(servers);
    RedisNode master = pods.group().master();
    master.command("SET", "order", "paid");
    assertChanged(
        run(pods, "settle --node-election " + pods.name(master) + nodes(pods.names())), master);
    assertRecorded(pods);
    return pods;
  }

  @Test
  void aSwitchoverKeepsTheNamesEvenOnAHostThatCannotResolveThem() throws IOException {
    try (RedisServers servers = RedisServers.open()) {
      NamedGroup pods = elected(servers);
      List<RedisNode> replicas = pods.group().replicas();
      String one = nodes(replicas.get(0).address());

      assertChanged(
          run(pods, "switchover --to " + pods.name(replicas.get(0)) + one), replicas.get(0));
      assertRecorded(pods);

      pods.hideNames();
      assertChanged(
          run(pods, "switchover --to " + pods.name(replicas.get(1)) + one), replicas.get(1));
      assertRecorded(pods);
    }
  }

  @Test
  void aNameWithSeveralAddressesStandsForTheOneThatAnswers() throws IOException {
    try (RedisServers servers = RedisServers.open()) {
      NamedGroup pods = new NamedGroup(servers);
      pods.addUnusedAddresses();
      List<RedisNode> all = pods.group().nodes();
      all.forEach(node -> node.command("REPLICAOF", "127.0.0.1", "1"));
      String names = nodes(pods.names());

      assertChanged(
          run(pods, "settle --node-election " + pods.name(all.get(0)) + names), all.get(0));
      assertThat(record(all.get(0)).members().all())
          .containsExactlyInAnyOrder(pods.group().addresses());
      assertChanged(run(pods, "switchover --to " + pods.name(all.get(1)) + names), all.get(1));
      assertShows(run(pods, "status" + names), pods.group().addresses());
    }
  }

  @Test
  void movedNodesAreShownOnceAndSettledWhileTheRecordHasTheirFormerAddresses() throws IOException {
    try (RedisServers servers = RedisServers.open()) {
      NamedGroup pods = elected(servers);
      RedisNode master = pods.group().master();
      List<RedisNode> replicas = pods.group().replicas();
      String state = ElectionStage.setting(master);

      replicas.forEach(pods::delete);
      assertShows(run(pods, "status" + nodes(pods.names())), pods.group().addresses());

      replicas.forEach(old -> pods.recreate(old).command("CONFIG", "SET", Register.SETTING, state));
      RedisNode stranger = servers.start(replicas.get(0).address());
      stranger.command("SET", "order", "foreign");
      Printed status = run(pods, "status" + nodes(pods.names()[2]));
      assertShows(status, pods.group().addresses());
      assertThat(status.out()).doesNotContain("foreign", "too-few-registers", stranger.toString());

      assertChanged(run(pods, "settle " + master + nodes(master.address())), master);
      assertRecorded(pods);
      assertThat(pods.group().nodes())
          .allMatch(node -> "paid".equals(node.command("GET", "order")));
      assertThat(stranger.command("GET", "order")).isEqualTo("foreign");
    }
  }

  private static NodeAddress local(RedisNode node) {
    return new NodeAddress("localhost", node.port());
  }

  @Test
  void aRestoredServerIsRecordedByItsAddressAndBecomesNoMember() {
    try (ElectionStage stage = new ElectionStage(2)) {
      RedisFailoverClient client = stage.client(Map.of("downAfter", "20s"));
      stage.awaitHealthy(client);
      RedisNode master = stage.group().master();
      RedisNode restored = stage.servers().start();
      restored.command("SET", "order", "restored");

      assertChanged(
          Printed.here(words("settle " + local(restored) + nodes(local(master)))), restored);

      assertThat(record(master).master()).isEqualTo(restored.address());
      assertThat(record(master).members().all())
          .containsExactlyInAnyOrder(stage.group().addresses());
      assertThat(client.setGet("order", "shipped")).isEqualTo("restored");
      assertChanged(
          Printed.here(words("switchover --to " + local(master) + nodes(restored.address()))),
          master);
    }
  }

  @Test
  void votersAreGivenTheAddressOfAName() {
    try (ReplicatedRedis redis = ReplicatedRedis.builder().replicas(2).monitors(1).start()) {
      RedisNode master = redis.master();
      RedisNode replica = redis.replicas().get(0);
      String voter = " -s " + redis.monitorAddresses().get(0);

      assertChanged(Printed.here(words("switchover --to " + local(replica) + voter)), replica);
      await().until(() -> master.isInSyncWith(replica.address()));
      assertChanged(
          Printed.here(
              words("settle --force --save-to " + directory + " " + local(master) + voter)),
          master);

      replica.kill();
      assertThat(
              Printed.here(words("status" + voter + nodes(local(replica))))
                  .json()
                  .getAsJsonArray("nodes"))
          .hasSize(3);
    }
  }

  @Test
  void addressesAreAcceptedAlthoughTheCertificateHasOnlyTheName() {
    assumeTrue(TlsAccess.missing().isEmpty(), "needs a server with TLS");
    TlsAccess tls = TlsAccess.create(directory, "dns:localhost");
    try (RedisServers servers = RedisServers.open(new ByName(tls))) {
      RedisGroup group = servers.group(2);
      RedisNode master = group.master();
      RedisNode replica = group.replicas().get(0);
      NodeAddress[] names =
          group.nodes().stream().map(HostNamesIT::local).toArray(NodeAddress[]::new);
      Function<String, Printed> run =
          command ->
              Printed.here(
                  Map.of(ConnectionOptions.TRUST_STORE_PASSWORD, TlsAccess.STORE_PASSWORD),
                  words(command + " --tls --trust-store " + tls.trusted()));

      assertChanged(run.apply("settle --node-election " + master + nodes(names)), master);
      assertShows(run.apply("status" + nodes(names[1])), names);
      assertThat(run.apply("doctor --sample=0" + nodes(names[1])).out())
          .contains("tls-name-unannounced");
      assertThat(run.apply("promote " + replica + " -s " + names[1]).out())
          .contains("--tls --trust-store")
          .doesNotContain(TlsAccess.STORE_PASSWORD);
      assertChanged(run.apply("switchover --to " + replica + nodes(names[0])), replica);
      assertThat(record(replica).members().all()).containsExactlyInAnyOrder(names);
    }
  }

  @Test
  void aReplacementThatWasFirstListedByItsAddressBecomesAMemberUnderItsName() {
    assumeTrue(TlsAccess.missing().isEmpty(), "needs a server with TLS");
    TlsAccess tls = TlsAccess.create(directory, "dns:localhost");
    try (ElectionStage stage = new ElectionStage(new ByName(tls), servers -> servers.group(3))) {
      List<RedisNode> nodes = stage.group().nodes();
      RedisNode master = nodes.get(0);
      RedisNode added = nodes.get(3);
      Function<RedisNode, RedisFailoverClient> deploy =
          third ->
              RedisFailoverClient.builder()
                  .nodes(local(master), local(nodes.get(1)), local(third))
                  .clientConfig(tls.client().build())
                  .startTimeout(Waits.DEFAULT)
                  .callTimeout(Waits.DEFAULT)
                  .build();
      try (RedisFailoverClient before = deploy.apply(nodes.get(2))) {
        before.set("cart", "full");
        await().until(() -> record(master).toString().contains(added.address().toString()));
      }

      try (RedisFailoverClient after = deploy.apply(added)) {
        nodes.get(2).kill();
        await()
            .untilAsserted(
                () ->
                    assertThat(record(master).members().all())
                        .containsExactlyInAnyOrder(
                            local(master), local(nodes.get(1)), local(added)));
        master.kill();

        assertThat(after.reading(ReadFrom.MASTER).get("cart")).isEqualTo("full");
      }
    }
  }

  /** Lets the test kit connect under the name in the certificate. */
  private record ByName(TlsAccess tls) implements Access {
    @Override
    public List<String> serverArguments(NodeAddress address) {
      return tls.serverArguments(address);
    }

    @Override
    public DefaultJedisClientConfig.Builder client() {
      return tls.client().hostAndPortMapper(node -> new HostAndPort("localhost", node.getPort()));
    }
  }
}
