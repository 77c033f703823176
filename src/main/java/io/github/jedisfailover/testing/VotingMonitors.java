package io.github.jedisfailover.testing;

import io.github.jedisfailover.EmbeddedMonitor;
import io.github.jedisfailover.internal.testkit.Await;
import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.TopologyView;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Voters in this JVM that watch one group. */
@NullMarked
record VotingMonitors(LocalMonitors monitors, String masterName, RedisGroup group)
    implements GroupMonitors {
  @Override
  public List<LocalVoter> voters() {
    return monitors.voters();
  }

  private Stream<LocalVoter> running() {
    return voters().stream().filter(LocalVoter::isRunning);
  }

  @Override
  public String uriParameters() {
    return monitors.addresses().stream()
        .map(NodeAddress::toString)
        .collect(Collectors.joining(",", "monitors=", ""));
  }

  @Override
  public Stream<TopologyView> views() {
    return running().map(v -> v.view(masterName));
  }

  @Override
  public boolean areReady(RedisNode master) {
    return voters().stream().allMatch(v -> v.isRunning() && v.remembers())
        && monitors.agree(masterName, group, master)
        && voters().stream().allMatch(v -> isCalm(v) && knowsCaughtUpReplicas(v));
  }

  /** With {@code copies}, only a replica that is known to have caught up can be promoted. */
  private boolean knowsCaughtUpReplicas(LocalVoter voter) {
    List<?> reply = (List<?>) voter.ask("COPIES", masterName);
    List<?> caughtUp = (List<?>) reply.get(4);
    return reply.get(0).equals(0L)
        || group.replicas().stream()
            .allMatch(r -> caughtUp.contains(r.info("server").get("run_id")));
  }

  /** Whether the voter knows its peers, and sees neither a failure nor a failover. */
  private boolean isCalm(LocalVoter voter) {
    return "master".equals(field(voter, "flags"))
        && Integer.toString(voters().size() - 1).equals(field(voter, "num-other-sentinels"));
  }

  private String field(LocalVoter voter, String name) {
    List<?> fields = (List<?>) voter.ask("MASTER", masterName);
    return fields.get(fields.indexOf(name) + 1).toString();
  }

  @Override
  public Optional<RedisNode> undisputedMaster() {
    return voters().stream().allMatch(this::isCalm) ? agreedMaster() : Optional.empty();
  }

  private Optional<RedisNode> agreedMaster() {
    List<RedisNode> opinions =
        views()
            .flatMap(view -> view.current().master().stream())
            .map(m -> group.node(m.address()))
            .toList();
    boolean unanimous =
        opinions.size() == voters().size() && opinions.stream().distinct().count() == 1;
    return unanimous ? Optional.of(opinions.get(0)) : Optional.empty();
  }

  @Override
  public void startStopped() {
    voters().stream().filter(v -> !v.isRunning()).forEach(LocalVoter::start);
  }

  /**
   * A dead master has lost its data, so it does not return as a master. With {@code copies}, its
   * replacement may need the dead nodes, which therefore start without a master and wait for their
   * role.
   */
  @Override
  public void restart(List<RedisNode> dead) {
    startStopped();
    await(
        "a running master to replicate from",
        () -> runningMaster().isPresent() || voters().stream().anyMatch(this::awaitsNodes));
    runningMaster()
        .ifPresentOrElse(
            master -> dead.forEach(n -> n.startAsReplicaOf(master)),
            () -> dead.forEach(n -> n.start("--replicaof", "127.0.0.1", "1")));
  }

  private Optional<RedisNode> runningMaster() {
    return agreedMaster().filter(RedisNode::isAlive);
  }

  /** Whether a failover needs replicas that are dead, or that have restarted. */
  private boolean awaitsNodes(LocalVoter voter) {
    List<?> reply = (List<?>) voter.ask("COPIES", masterName);
    return !reply.get(0).equals(0L) && !knowsAllReplicas((List<?>) reply.get(4));
  }

  private boolean knowsAllReplicas(List<?> caughtUp) {
    return group.nodes().stream()
            .filter(n -> n.isAlive() && caughtUp.contains(n.info("server").get("run_id")))
            .count()
        >= group.nodes().size() - 1;
  }

  @Override
  public void switchover(Optional<NodeAddress> target) {
    EmbeddedMonitor monitor =
        running()
            .findFirst()
            .orElseThrow(() -> new IllegalStateException("All monitors are stopped. " + state()))
            .monitor();
    target.ifPresentOrElse(
        node -> monitor.switchover(masterName, node), () -> monitor.switchover(masterName));
    await(
        "the current failover to finish",
        () -> running().noneMatch(v -> field(v, "flags").contains("failover_in_progress")));
  }

  private void await(String what, BooleanSupplier condition) {
    Await.until(what, RedisGroup.PATIENCE, condition, this::state);
  }

  private String state() {
    return group.describe() + "\n" + describe();
  }

  @Override
  public String describe() {
    return monitors.describe(masterName);
  }

  @Override
  public void close() {
    monitors.close();
  }
}
