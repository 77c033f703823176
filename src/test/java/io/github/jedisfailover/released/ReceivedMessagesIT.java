package io.github.jedisfailover.released;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.config.MonitorConfig;
import io.github.jedisfailover.testing.LocalMonitors;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.TopologySnapshot;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks how a current voter or observer reacts to the recorded messages of released voters. */
class ReceivedMessagesIT {
  private static final Duration PATIENCE = Duration.ofSeconds(90);
  private static final String STRANGER = "f".repeat(40);

  private final List<PlayedVoter> played = new ArrayList<>();
  private RedisServers servers;
  private RedisGroup group;
  private RedisNode master;
  private RedisNode replica;
  private Moved moved;

  @BeforeEach
  void open() {
    servers = RedisServers.open();
    group = servers.group(2);
    master = group.master();
    replica = group.replicas().get(0);
    moved =
        new Moved(servers)
            .to(Recording.FIRST_MASTER, master.address())
            .to(Recording.SECOND_MASTER, replica.address())
            .to(Recording.OTHER_REPLICA, group.replicas().get(1).address());
  }

  @AfterEach
  void close() {
    played.forEach(PlayedVoter::close);
    servers.close();
  }

  /** Replaces two voters with replays of the release, and returns the remaining voter. */
  private VoterPort aloneWithReleased(LocalMonitors monitors, List<Exchange> script) {
    monitors.watch(Recording.GROUP, group).awaitVotes().awaitAgreement(group, master);
    monitors.voters().subList(1, 3).forEach(v -> v.stop());
    for (NodeAddress address : monitors.addresses().subList(1, 3)) {
      played.add(new PlayedVoter(address, moved, script));
    }
    moved.to(Recording.VOTER, monitors.addresses().get(1));
    return new VoterPort(monitors.addresses().get(0), null);
  }

  /** The hello's current epoch differs from its configuration epoch, as after a failed election. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aVoterAdoptsTheMasterFromANewerHello(boolean direct) {
    try (LocalMonitors monitors =
        LocalMonitors.builder(servers).downAfter(Duration.ofMinutes(1)).start()) {
      VoterPort voter = aloneWithReleased(monitors, Recording.of("before-failover"));
      String[] hello = moved.text(hello()).split(",");
      hello[3] = "7";
      await("the new master")
          .atMost(PATIENCE)
          .until(
              () -> {
                say(hello, direct ? Optional.of(voter) : Optional.empty());
                return voter.master(Recording.GROUP);
              },
              this::isReplica);
      assertThat(voter.master(Recording.GROUP)).containsEntry("config-epoch", hello[7]);
      assertThat(voter.sentinels(Recording.GROUP))
          .anyMatch(s -> s.get("runid").equals(hello[2]) && s.get("port").equals(hello[1]));
      assertThat(voter.vote(replica.address(), 6, STRANGER)).as("epoch 7").isEqualTo("*");
      assertThat(voter.vote(replica.address(), 7, STRANGER)).as("epoch 7").isEqualTo(STRANGER);
    }
  }

  private static String hello() {
    return Recording.of("after-failover").stream()
        .filter(e -> e.asks("PUBLISH __sentinel__:hello "))
        .map(e -> e.request().split(" ")[2])
        .findFirst()
        .orElseThrow();
  }

  /** Publishes the hello to the voter if one is given, and otherwise on the master. */
  private void say(String[] hello, Optional<VoterPort> voter) {
    voter.ifPresentOrElse(
        v -> v.hello(hello),
        () -> master.command("PUBLISH", "__sentinel__:hello", String.join(",", hello)));
  }

  private boolean isReplica(Map<String, String> told) {
    return told.get("port").equals("" + replica.port());
  }

  /** Two of the three voters replay the release, so the failover depends on their votes. */
  @Test
  void aFailoverSucceedsWithTheVotesOfReleasedVoters() {
    List<Exchange> script = new ArrayList<>(Recording.of("before-failover"));
    Recording.of("failover").stream()
        .filter(e -> !e.asks("SENTINEL is-master-down-by-addr") || agrees(e))
        .forEach(script::add);
    try (LocalMonitors monitors = LocalMonitors.builder(servers).start()) {
      VoterPort voter = aloneWithReleased(monitors, script);
      master.kill();
      RedisNode next = group.awaitMasterOtherThan(master);
      await("the new master is told")
          .atMost(PATIENCE)
          .until(
              () -> voter.ask(j -> j.sentinelGetMasterAddrByName(Recording.GROUP)),
              List.of(next.address().host(), "" + next.port())::equals);
    }
  }

  /** Whether the reply reports the master as down and votes for the requesting candidate. */
  private static boolean agrees(Exchange vote) {
    String candidate = vote.request().split(" ")[5];
    return vote.replies().get(0).startsWith("*3[:1, $" + candidate);
  }

  @Test
  void anObserverGetsTheTopologyFromReleasedRepliesAndEvents() {
    List<NodeAddress> voters = new ArrayList<>();
    List<Exchange> before = new ArrayList<>(Recording.of("failover"));
    before.addAll(Recording.of("before-failover"));
    for (int i = 0; i < 3; i++) {
      NodeAddress address =
          new NodeAddress(RedisServers.LOOPBACK, servers.ports().any(RedisServers.LOOPBACK));
      voters.add(address);
      played.add(new PlayedVoter(address, moved, before));
    }
    MonitorConfig observer =
        MonitorConfig.builder().voters(voters.toArray(NodeAddress[]::new)).build();
    try (RedisFailoverClient client =
        RedisFailoverClient.builder()
            .masterName(Recording.GROUP)
            .nodes(group.addresses())
            .monitor(observer)
            .build()) {
      client.set("written", "before");
      TopologySnapshot first = client.topology().current();
      assertThat(first.master().orElseThrow().address()).isEqualTo(master.address());
      assertThat(first.replicas()).hasSize(2).allMatch(r -> r.fitForReads());

      // Observers send queries between events, on the same connection.
      await("listeners")
          .atMost(PATIENCE)
          .until(() -> played.stream().anyMatch(PlayedVoter::hasListeners));
      played.forEach(p -> p.tell(switched()));
      await("a question about the event")
          .atMost(PATIENCE)
          .until(() -> played.stream().anyMatch(p -> p.heard().contains("UNSUBSCRIBE")));

      replica.promote();
      before.addAll(Recording.of("after-failover"));
      played.forEach(p -> p.play(before));
      await("the client's new master")
          .atMost(PATIENCE)
          .until(
              () -> client.topology().current().master().map(m -> m.address()),
              at -> at.filter(replica.address()::equals).isPresent());
      assertThat(client.topology().current().version().configEpoch()).isEqualTo(2);
    }
  }

  private static String switched() {
    return Recording.of("failover").stream()
        .flatMap(e -> e.replies().stream())
        .filter(r -> r.startsWith("*3[$message, $+switch-master"))
        .findFirst()
        .orElseThrow();
  }
}
