package io.github.jedisfailover.testing;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.internal.testkit.Await;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * Looks whether a {@link ReplicatedRedis} is as it should be, waits for that, and brings it back.
 */
final class Wellness {
  private final ReplicatedRedis redis;
  private final GroupMonitors monitors;
  private final RedisGroup group;

  Wellness(ReplicatedRedis redis, GroupMonitors monitors) {
    this.redis = redis;
    this.monitors = monitors;
    this.group = redis.group();
  }

  RedisNode awaitMasterOtherThan(RedisNode old) {
    await(
        "a master other than " + old,
        () -> onlyMaster().filter(m -> m != old).filter(this::isKnown).isPresent());
    return redis.master();
  }

  /** A client that does not know it yet would send its next write to the old one. */
  private boolean isKnown(RedisNode master) {
    return Stream.concat(
            monitors.views(), redis.openClient().map(RedisFailoverClient::topology).stream())
        .allMatch(
            view ->
                view.current()
                    .master()
                    .filter(m -> m.address().equals(master.address()))
                    .isPresent());
  }

  void awaitReplicasInSync() {
    await(
        "the latest write to reach all running replicas",
        () -> onlyMaster().filter(this::hasAllInStep).isPresent());
  }

  void awaitAllWell() {
    await(
        "all nodes and monitors to be healthy",
        () -> allLive() && onlyMaster().filter(this::isWell).isPresent());
  }

  private void await(String what, BooleanSupplier condition) {
    Await.until(what, RedisGroup.PATIENCE, condition, redis::dump);
  }

  private Optional<RedisNode> onlyMaster() {
    List<RedisNode> masters = group.masters();
    return masters.size() == 1 ? Optional.of(masters.get(0)) : Optional.empty();
  }

  private boolean allLive() {
    return group.nodes().stream().allMatch(n -> n.isAlive() && !n.isFrozen());
  }

  private boolean hasAllInStep(RedisNode master) {
    long offset = master.offset().orElse(Long.MAX_VALUE); // Writers may add to it meanwhile.
    return group.replicas().stream()
        .allMatch(r -> r.isInSyncWith(master.address()) && r.offset().orElse(-1) >= offset);
  }

  private boolean isWell(RedisNode master) {
    return group.replicas().size() == group.nodes().size() - 1
        && hasAllInStep(master)
        && monitors.areReady(master);
  }

  void heal() {
    for (RedisNode node : group.nodes()) {
      node.slow(Duration.ZERO);
      if (node.isFrozen()) {
        node.thaw();
      }
    }
    reviveDead();
    Await.until(
        "all nodes and monitors to be healthy",
        RedisGroup.PATIENCE,
        this::wellOrRepaired,
        redis::dump);
  }

  private void reviveDead() {
    List<RedisNode> dead = group.nodes().stream().filter(n -> !n.isAlive()).toList();
    if (dead.isEmpty()) {
      return;
    }
    if (dead.size() == group.nodes().size()) {
      dead.forEach(RedisNode::start);
      return;
    }
    monitors.restart(dead);
  }

  private boolean wellOrRepaired() {
    monitors.startStopped();
    if (allLive() && onlyMaster().filter(this::isWell).isPresent()) {
      return true;
    }
    // Not into a failover: the monitors would wait for what is undone here.
    monitors.undisputedMaster().ifPresent(this::repairRoles);
    return false;
  }

  /** What somebody did behind the monitors' back they would undo too, in half a minute. */
  private void repairRoles(RedisNode master) {
    if (!"master".equals(master.role())) {
      master.promote();
    }
    for (RedisNode node : group.nodes()) {
      if (node != master && !node.isReplicaOf(master.address())) {
        node.replicaOf(master);
      }
    }
  }
}
