package io.github.jedisfailover.acceptance.election;

import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.testing.RedisNode;
import java.util.List;
import java.util.Set;

/** The faults of {@link ElectionChaosIT}. Each lasts until {@link ChaosStage#repair()}. */
enum ChaosFault {
  KILL_MASTER(Trait.NODE, Trait.LOSES_DATA),
  KILL_REPLICA(Trait.NODE, Trait.LOSES_DATA),
  /** A supervisor restarts the master at once, empty or from an old snapshot. */
  RESTART_MASTER(Trait.NODE, Trait.LOSES_DATA),
  /** The master crashes after it has acknowledged writes that no replica has received. */
  KILL_MASTER_AHEAD_OF_REPLICAS(Trait.NODE, Trait.LOSES_DATA, Trait.PARTITION, Trait.ASYNC_ONLY),
  FREEZE_MASTER(Trait.NODE),
  FREEZE_REPLICA(Trait.NODE),
  ISOLATE_MASTER(Trait.NODE, Trait.PARTITION),
  ISOLATE_REPLICA(Trait.NODE, Trait.PARTITION),
  /** The applications reach all nodes, and the replicas do not reach the master. */
  CUT_REPLICATION(Trait.NODE, Trait.PARTITION, Trait.BLOCKS_WRITES),
  /** The replicas reach the master, and the applications do not. */
  HIDE_MASTER(Trait.NODE, Trait.PARTITION, Trait.BLOCKS_WRITES),
  /** The leader and the master reach only each other. */
  SPLIT_OFF_LEADER_AND_MASTER(Trait.NODE, Trait.PARTITION),
  /** A follower and the master reach only each other. */
  SPLIT_OFF_FOLLOWER_AND_MASTER(Trait.NODE, Trait.PARTITION),
  KILL_LEADER,
  KILL_FOLLOWER,
  FREEZE_LEADER,
  FREEZE_FOLLOWER,
  ISOLATE_LEADER(Trait.PARTITION),
  ISOLATE_FOLLOWER(Trait.PARTITION),
  CUT_LEADER_FROM_MASTER(Trait.PARTITION),
  /** No JVM runs until the repair. */
  KILL_ALL_JVMS(Trait.BLOCKS_WRITES),
  /** New JVMs start at once. */
  REPLACE_ALL_JVMS;

  enum Trait {
    /** The fault takes one node out of service. */
    NODE,
    LOSES_DATA,
    PARTITION,
    /** No write can be expected to succeed while the fault lasts. */
    BLOCKS_WRITES,
    /** The fault needs writes that wait for no replica, so it is never drawn at random. */
    ASYNC_ONLY
  }

  private final Set<Trait> traits;

  ChaosFault(Trait... traits) {
    this.traits = Set.of(traits);
  }

  boolean has(Trait trait) {
    return traits.contains(trait);
  }

  void begin(ChaosStage stage, ChaosTargets targets) {
    switch (this) {
      case KILL_MASTER -> targets.master().kill();
      case KILL_REPLICA -> targets.replica().kill();
      case RESTART_MASTER -> restart(targets.master());
      case KILL_MASTER_AHEAD_OF_REPLICAS -> killAheadOfReplicas(stage, targets.master());
      case FREEZE_MASTER -> targets.master().freeze();
      case FREEZE_REPLICA -> targets.replica().freeze();
      case ISOLATE_MASTER -> stage.partition().around(targets.master().address().host());
      case ISOLATE_REPLICA -> stage.partition().around(targets.replica().address().host());
      case CUT_REPLICATION -> cutFromOtherNodes(stage, targets.master());
      case HIDE_MASTER -> cut(stage, stage.jvms(), List.of(targets.master()));
      case SPLIT_OFF_LEADER_AND_MASTER -> splitOff(stage, targets.leader(), targets.master());
      case SPLIT_OFF_FOLLOWER_AND_MASTER -> splitOff(stage, targets.follower(), targets.master());
      case KILL_LEADER -> targets.leader().kill();
      case KILL_FOLLOWER -> targets.follower().kill();
      case FREEZE_LEADER -> freeze(targets.leader());
      case FREEZE_FOLLOWER -> freeze(targets.follower());
      case ISOLATE_LEADER -> stage.partition().around(targets.leader().groupId());
      case ISOLATE_FOLLOWER -> stage.partition().around(targets.follower().groupId());
      case CUT_LEADER_FROM_MASTER ->
          cut(stage, List.of(targets.leader()), List.of(targets.currentMaster()));
      case KILL_ALL_JVMS -> stage.jvms().forEach(ChaosJvm::kill);
      case REPLACE_ALL_JVMS -> {
        stage.jvms().forEach(ChaosJvm::kill);
        stage.jvms().forEach(ChaosJvm::start);
      }
    }
  }

  private static void restart(RedisNode node) {
    node.kill();
    ChaosStage.restart(node);
  }

  private static void killAheadOfReplicas(ChaosStage stage, RedisNode master) {
    cutFromOtherNodes(stage, master);
    long cut = System.nanoTime();
    await("a write of each application")
        .until(() -> stage.jvms().stream().allMatch(jvm -> jvm.hasWrittenSince(cut)));
    master.kill();
  }

  private static void freeze(ChaosJvm jvm) {
    if (jvm.isRunning()) {
      jvm.freeze();
    }
  }

  private static void splitOff(ChaosStage stage, ChaosJvm jvm, RedisNode node) {
    cutFromOtherNodes(stage, node);
    cut(stage, othersThan(jvm, stage.jvms()), List.of(node));
    cut(stage, List.of(jvm), othersThan(node, stage.group().nodes()));
  }

  private static void cutFromOtherNodes(ChaosStage stage, RedisNode node) {
    for (RedisNode other : othersThan(node, stage.group().nodes())) {
      stage.partition().between(node.address().host(), other.address().host());
    }
  }

  private static void cut(ChaosStage stage, List<ChaosJvm> jvms, List<RedisNode> nodes) {
    for (ChaosJvm jvm : jvms) {
      nodes.forEach(node -> stage.partition().between(jvm.groupId(), node.address()));
    }
  }

  private static <T> List<T> othersThan(T one, List<T> all) {
    return all.stream().filter(other -> other != one).toList();
  }
}
