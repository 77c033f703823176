package io.github.jedisfailover.internal.program.cli;

import static io.github.jedisfailover.acceptance.fixture.ElectionStage.record;
import static io.github.jedisfailover.acceptance.fixture.ElectionStage.setting;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.github.jedisfailover.internal.monitor.election.register.Register;
import io.github.jedisfailover.internal.program.cli.console.Exit;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.ChildJvm;
import io.github.jedisfailover.testsupport.NamedGroup;
import io.github.jedisfailover.testsupport.SlowLink;
import io.github.jedisfailover.topology.NodeAddress;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands identify nodes by run ID and label, at whatever address they reach them. */
@Tag("programs")
class NodeIdentityIT {
  private final RedisServers servers = RedisServers.open();
  private final List<SlowLink> links = new ArrayList<>();
  @TempDir private Path directory;

  @AfterEach
  void close() {
    links.forEach(SlowLink::close);
    servers.close();
  }

  private NodeAddress[] forward(RedisGroup group) {
    List<SlowLink> added = group.nodes().stream().map(n -> SlowLink.to(n, Duration.ZERO)).toList();
    links.addAll(added);
    return added.stream().map(SlowLink::address).toArray(NodeAddress[]::new);
  }

  /** The option that makes these addresses unreachable for the command only. */
  private String unreachable(NodeAddress... nodes) {
    return Stream.of(nodes)
        .map(node -> node + "=127.0.0.1:" + servers.ports().any(RedisServers.LOOPBACK))
        .collect(Collectors.joining(",", " --address-map ", ""));
  }

  private static String nodes(NodeAddress... nodes) {
    return Stream.of(nodes).map(Object::toString).collect(Collectors.joining(",", " -n ", ""));
  }

  private String[] words(String command) {
    String saveTo = command.startsWith("settle") ? " --save-to " + directory : "";
    return (command + saveTo + " --timeout 10s").split(" ");
  }

  private Printed run(String command) {
    return Printed.here(words(command));
  }

  private Printed run(NamedGroup pods, String command) throws IOException {
    List<String> line = ChildJvm.command(pods.jvmOptions());
    line.add(Main.class.getName());
    line.addAll(List.of(words(command)));
    return Printed.of(new ProcessBuilder(line).start());
  }

  private static NodeAddress address(JsonElement text) {
    return NodeAddress.parse(text.getAsString());
  }

  private static JsonObject assertMembers(Printed status, NodeAddress master, NodeAddress... all) {
    JsonObject election = status.json().getAsJsonObject("election");
    assertThat(status.json().getAsJsonArray("nodes"))
        .as("%s", status)
        .extracting(node -> address(node.getAsJsonObject().get("address")))
        .containsExactlyInAnyOrder(all);
    assertThat(election.getAsJsonArray("members"))
        .extracting(NodeIdentityIT::address)
        .containsExactlyInAnyOrder(all);
    assertThat(address(election.get("master"))).isEqualTo(master);
    return election;
  }

  private void assertHealthy(String where, NodeAddress master, NodeAddress... all) {
    Printed status = run("status --json" + where);
    assertThat(assertMembers(status, master, all).get("committed").getAsBoolean()).isTrue();
    assertThat(status.json().getAsJsonArray("nodes"))
        .extracting(node -> node.getAsJsonObject().get("follows"))
        .filteredOn(follows -> follows != null)
        .extracting(NodeIdentityIT::address)
        .containsExactly(master, master);
  }

  private static void assertChanged(Printed change, RedisNode master) {
    assertThat(change.ends(Exit.FINE).json().getAsJsonArray("notFollowing")).isEmpty();
    assertThat(master.role()).isEqualTo("master");
  }

  @Test
  void forwardedPortsAreShownAndUsedButNotRecorded() {
    RedisGroup group = servers.group(2);
    List<RedisNode> nodes = group.nodes();
    run("settle --node-election " + nodes.get(0) + nodes(group.addresses())).ends(Exit.FINE);
    NodeAddress[] ports = forward(group);
    String outside = nodes(ports) + unreachable(group.addresses());

    assertHealthy(nodes(ports), ports[0], ports);
    assertHealthy(outside, ports[0], ports);
    assertHealthy(
        " -n localhost:" + ports[1].port(),
        nodes.get(0).address(),
        nodes.get(0).address(),
        ports[1],
        nodes.get(2).address());
    assertThat(run("doctor --json --sample 0" + outside).out())
        .doesNotContain("address-unreachable", "replica-of-other", "too-few");

    assertChanged(run("switchover --json --to " + ports[1] + outside), nodes.get(1));
    assertChanged(run("settle --json --force " + ports[2] + outside), nodes.get(2));
    assertHealthy(outside, ports[2], ports);
    assertThat(record(nodes.get(2)).nodes()).containsExactlyInAnyOrder(group.addresses());

    nodes.forEach(node -> node.command("ACL", "SETUSER", "default", "-client"));
    assertHealthy(outside, ports[2], ports);
    nodes.get(0).kill();
    assertMembers(
        run("status --json" + outside), ports[2], nodes.get(0).address(), ports[1], ports[2]);
  }

  @Test
  void theRecordMayHaveAnotherHostsPorts() {
    RedisGroup group = servers.group(2);
    NodeAddress[] theirs = forward(group);
    String hidden = unreachable(group.addresses());
    run("settle --node-election " + theirs[0] + nodes(theirs) + hidden).ends(Exit.FINE);
    links.forEach(SlowLink::close);
    NodeAddress[] ports = forward(group);

    assertHealthy(nodes(ports) + hidden, ports[0], ports);
    assertHealthy(nodes(group.addresses()[1]), group.addresses()[0], group.addresses());
    assertChanged(
        run("switchover --json --to " + ports[1] + nodes(ports) + hidden), group.nodes().get(1));
    assertThat(record(group.master()).nodes()).containsExactlyInAnyOrder(theirs);
  }

  private NamedGroup elected() throws IOException {
    NamedGroup pods = new NamedGroup(servers);
    RedisNode master = pods.group().master();
    master.command("SET", "order", "paid");
    run(pods, "settle --node-election " + master + nodes(pods.names())).ends(Exit.FINE);
    return pods;
  }

  @Test
  void theLabelDecidesAfterTwoNodesHaveSwappedAddresses() throws IOException {
    NamedGroup pods = elected();
    RedisNode one = pods.group().nodes().get(0);
    RedisNode other = pods.group().nodes().get(1);
    List<String> states = List.of(setting(one), setting(other));
    one.kill();
    other.kill();
    one.start().command("CONFIG", "SET", Register.SETTING, states.get(1));
    other.start().command("CONFIG", "SET", Register.SETTING, states.get(0));

    assertMembers(
        run(pods, "status --json" + nodes(pods.names())),
        other.address(),
        pods.group().addresses());
    assertChanged(run(pods, "settle --json " + pods.name(one) + nodes(pods.names())), other);
  }

  @Test
  void aStrangerIsForeignAndLeftAloneUntilItIsNamed() throws IOException {
    NamedGroup pods = elected();
    RedisNode master = pods.group().master();
    List<RedisNode> replicas = pods.group().replicas();
    pods.delete(replicas.get(1));
    RedisNode stranger = servers.start(replicas.get(1).address());
    stranger.command("SET", "order", "foreign");
    String where = nodes(master.address());

    assertThat(run(pods, "status" + where).out()).containsPattern(stranger + " +foreign");
    assertThat(run(pods, "settle" + where).ends(Exit.FINE).out())
        .containsIgnoringWhitespaces(stranger + " is foreign, because it has data")
        .doesNotContain("settle " + stranger);
    assertChanged(run(pods, "switchover --json" + where), replicas.get(0));
    assertChanged(run(pods, "settle --json --force " + master + where), master);
    assertThat(stranger.command("GET", "order")).isEqualTo("foreign");
    assertThat(setting(stranger)).isEmpty();

    Printed forced = run(pods, "settle --json " + stranger + where);
    assertChanged(forced, stranger);
    assertThat(forced.json().get("risks").toString()).contains("no election state");
    await().until(() -> "foreign".equals(master.command("GET", "order")));
  }

  @Test
  void anotherGroupsLabelIsOverriddenButItsValidRegisterIsNot() {
    RedisGroup group = servers.group(2);
    RedisGroup neighbours = servers.group(2);
    for (RedisGroup each : List.of(group, neighbours)) {
      run("settle --node-election " + each.master() + nodes(each.addresses())).ends(Exit.FINE);
    }
    RedisNode neighbour = neighbours.replicas().get(0);
    RedisNode reused = group.replicas().get(0);
    String where = nodes(group.addresses());
    run("settle --force " + neighbour + where).ends(Exit.REFUSED);
    String state = setting(neighbour);
    neighbours.nodes().forEach(RedisNode::kill);
    reused.kill();
    reused.start().command("CONFIG", "SET", Register.SETTING, state);

    assertThat(run("settle" + where).ends(Exit.FINE).out())
        .containsIgnoringWhitespaces(reused + " is foreign, because it has the label of another")
        .doesNotContain("settle " + reused);
    Printed forced = run("settle --json --force " + reused + where);
    assertChanged(forced, reused);
    assertThat(forced.json().get("risks").toString()).contains("label of another group");
  }
}
