package io.github.jedisfailover.acceptance.election;

import io.github.jedisfailover.acceptance.election.ChaosApplication.Status;
import io.github.jedisfailover.testing.RedisNode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Selects the nodes and applications for the faults of one round. If an earlier fault of the round
 * has struck the holder of a role, and no successor is known, another one is selected in its place.
 */
final class ChaosTargets {
  private final ChaosStage stage;
  private final Random random;
  private final Set<Object> struck = new HashSet<>();
  private final Map<ChaosJvm, Status> statuses = new HashMap<>();

  ChaosTargets(ChaosStage stage, Random random) {
    this.stage = stage;
    this.random = random;
  }

  /** Asks the running applications who the master and the leader are now. */
  void refresh() {
    statuses.clear();
    stage.jvms().stream()
        .filter(ChaosJvm::isRunning)
        .forEach(jvm -> statuses.put(jvm, jvm.status()));
  }

  RedisNode master() {
    return strike(stage.group().nodes(), this::isMaster);
  }

  RedisNode replica() {
    return strike(stage.group().nodes(), node -> !isMaster(node));
  }

  ChaosJvm leader() {
    return strike(stage.jvms(), this::leads);
  }

  ChaosJvm follower() {
    return strike(stage.jvms(), jvm -> !leads(jvm));
  }

  /** Returns the master for a fault that leaves the node itself intact. */
  RedisNode currentMaster() {
    List<RedisNode> nodes = stage.group().nodes();
    return nodes.stream().filter(this::isMaster).findFirst().orElse(nodes.get(0));
  }

  private boolean isMaster(RedisNode node) {
    return statuses.values().stream()
        .max(Comparator.comparingLong(Status::epoch))
        .filter(status -> status.master().equals(node.toString()))
        .isPresent();
  }

  private boolean leads(ChaosJvm jvm) {
    return statuses.getOrDefault(jvm, Status.STARTING).leads();
  }

  private <T> T strike(List<T> all, Predicate<T> hasRole) {
    List<T> intact = new ArrayList<>(all);
    intact.removeAll(struck);
    Collections.shuffle(intact, random);
    T target = intact.stream().filter(hasRole).findFirst().orElse(intact.get(0));
    struck.add(target);
    return target;
  }

  @Override
  public String toString() {
    return struck.toString();
  }
}
