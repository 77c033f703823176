package io.github.jedisfailover.testing;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.exceptions.SwitchoverFailedException;
import io.github.jedisfailover.internal.monitor.election.register.ElectionRecord;
import io.github.jedisfailover.internal.monitor.election.register.Register;
import io.github.jedisfailover.internal.testkit.Await;
import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.NodeView;
import io.github.jedisfailover.topology.TopologySnapshot;
import io.github.jedisfailover.topology.TopologyView;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Node election in one group. The kit's client takes part, but any client may be the leader, so the
 * leader's state is read from the nodes.
 *
 * @param settings of every client, by name
 */
@NullMarked
record ElectedMonitors(KitClient client, Map<String, String> settings, RedisGroup group)
    implements GroupMonitors {
  @Override
  public List<LocalVoter> voters() {
    return List.of();
  }

  @Override
  public String uriParameters() {
    return settings.entrySet().stream()
        .map(e -> e.getKey() + "=" + e.getValue())
        .sorted()
        .collect(Collectors.joining("&"));
  }

  @Override
  public Stream<TopologyView> views() {
    return client.ifOpen().map(RedisFailoverClient::topology).stream();
  }

  @Override
  public boolean areReady(RedisNode master) {
    TopologySnapshot seen = client.get().topology().current();
    return undisputedMaster().equals(Optional.of(master))
        && seen.master().filter(m -> m.address().equals(master.address())).isPresent()
        && seen.nodes().stream().filter(NodeView::fitForReads).count() == group.nodes().size()
        && (isSingleServer()
            || group.nodes().stream()
                .allMatch(n -> record(n).filter(this::isComplete).isPresent()));
  }

  /** A single server has no election state. */
  private boolean isSingleServer() {
    return group.nodes().size() == 1;
  }

  /** With {@code copies}, only a replica that is known to have caught up can be promoted. */
  private boolean isComplete(ElectionRecord record) {
    return record.members().current().containsAll(List.of(group.addresses()))
        && (record.copies() == 0
            || group.replicas().stream()
                .allMatch(r -> record.group().nodes().level().contains(runId(r))));
  }

  @Override
  public Optional<RedisNode> undisputedMaster() {
    if (isSingleServer()) {
      return Optional.of(group.nodes().get(0));
    }
    List<Optional<RedisNode>> opinions =
        group.nodes().stream()
            .map(n -> record(n).filter(this::trustsItsMaster).map(r -> group.node(r.master())))
            .distinct()
            .toList();
    return opinions.size() == 1 ? opinions.get(0) : Optional.empty();
  }

  private boolean trustsItsMaster(ElectionRecord record) {
    return record.confirmed()
        && !record.suspect()
        && record.masterRunId().equals(runId(group.node(record.master())));
  }

  /** Empty until a leader has written to the node's current process. */
  private static Optional<ElectionRecord> record(RedisNode node) {
    List<?> reply = (List<?>) node.command("CONFIG", "GET", Register.SETTING);
    Register register = Register.parse((String) reply.get(1));
    return Optional.ofNullable(register.record()).filter(r -> register.runId().equals(runId(node)));
  }

  private static String runId(RedisNode node) {
    return node.info("server").getOrDefault("run_id", "");
  }

  @Override
  public void startStopped() {
    client.get();
  }

  /** The election may need these nodes, so they start without a master and wait for their role. */
  @Override
  public void restart(List<RedisNode> dead) {
    dead.forEach(node -> node.start("--replicaof", "127.0.0.1", "1"));
  }

  /**
   * The nodes do not show when the previous failover ends, so a refusal for that reason is retried.
   */
  @Override
  public void switchover(Optional<NodeAddress> target) {
    RedisFailoverClient leader = client.get();
    AtomicReference<SwitchoverFailedException> failure = new AtomicReference<>();
    Await.until(
        "the current failover to finish",
        RedisGroup.PATIENCE,
        () -> {
          try {
            target.ifPresentOrElse(leader::switchover, leader::switchover);
            failure.set(null);
            return true;
          } catch (SwitchoverFailedException e) {
            failure.set(e);
            return !String.valueOf(e.getMessage()).contains("INPROG");
          }
        },
        () -> group.describe() + "\n" + describe());
    SwitchoverFailedException refused = failure.get();
    if (refused != null) {
      throw refused;
    }
  }

  @Override
  public String describe() {
    return "Node election: "
        + client
            .ifOpen()
            .map(c -> c.topology().current().nodes() + " " + c.health().reasons())
            .orElse("the test kit's client is closed");
  }

  /** Does nothing, because each monitor closes with its client. */
  @Override
  public void close() {}
}
