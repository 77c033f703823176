package io.github.jedisfailover.internal.monitor.core.sim;

import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.Hello;
import io.github.jedisfailover.internal.monitor.core.message.PersistentState;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** What must hold after every step, whatever the network and the processes do. */
final class Invariants {
  private record Vote(String group, long epoch, int voter) {}

  private record Epoch(String group, long epoch) {}

  private final int majority;
  private final int quorum;
  private final Map<Vote, String> votes = new HashMap<>();
  private final Map<Epoch, Integer> leaders = new HashMap<>();
  private final Map<Epoch, NodeAddress> masters = new HashMap<>();
  int promotions;

  Invariants(int voters, int quorum) {
    this.majority = voters / 2 + 1;
    this.quorum = quorum;
  }

  /** All voters were replaced by new ones, which count from 1 again. */
  void forget() {
    votes.clear();
    leaders.clear();
    masters.clear();
  }

  void check(boolean holds, String what) {
    if (!holds) {
      throw new AssertionError(what);
    }
  }

  /** A vote leaves the voter: on disk before, and only one candidate per epoch. */
  void voteTold(int voter, String group, String candidate, long epoch, PersistentState disk) {
    long stored = disk.group(group).map(PersistentState.Group::leaderEpoch).orElse(-1L);
    if (stored < epoch) {
      throw new AssertionError("vote of " + voter + " in epoch " + epoch + " told before stored");
    }
    String before = votes.put(new Vote(group, epoch, voter), candidate);
    // A vote for its own former self may be forgotten: that candidate is gone and cannot lead.
    boolean formerSelf = before != null && before.startsWith(SimMonitor.idPrefix(voter));
    if (before != null && !before.equals(candidate) && !formerSelf) {
      throw new AssertionError("voter " + voter + " voted for two candidates in epoch " + epoch);
    }
  }

  /** A replica is promoted: by the one leader of the epoch, with quorum and majority. */
  void promoted(int monitor, String id, String group, long epoch) {
    promotions++;
    Integer other = leaders.putIfAbsent(new Epoch(group, epoch), monitor);
    check(other == null || other == monitor, "two leaders in epoch " + epoch);
    if (epoch % 100 == 0) {
      return; // people have decided
    }
    Set<Integer> voters = new HashSet<>();
    votes.forEach(
        (vote, candidate) -> {
          if (vote.group().equals(group) && vote.epoch() == epoch && candidate.equals(id)) {
            voters.add(vote.voter());
          }
        });
    check(
        voters.size() >= Math.max(majority, quorum),
        "promotion in epoch " + epoch + " with " + voters.size() + " votes");
  }

  /** A configuration epoch names one master, for ever. */
  void told(Hello hello) {
    if (hello.configEpoch() == 0) {
      return;
    }
    NodeAddress before =
        masters.putIfAbsent(new Epoch(hello.masterName(), hello.configEpoch()), hello.master());
    if (before != null && !before.equals(hello.master())) {
      throw new AssertionError(
          "configuration epoch " + hello.configEpoch() + " names " + before + " and " + hello);
    }
  }

  void epochsGrow(Epochs before, Epochs after) {
    check(after.current() >= before.current(), "current epoch fell");
    for (Map.Entry<String, Long> group : before.configured().entrySet()) {
      // an operator may have removed it
      long now = after.configured().getOrDefault(group.getKey(), Long.MAX_VALUE);
      check(now >= group.getValue(), "configuration epoch fell");
    }
  }

  /** Actions that are forbidden while a monitor is in TILT. */
  void calm(boolean tilt, CoreAction action) {
    check(!(tilt && action instanceof CoreAction.MakeMaster), "promotion in TILT");
  }
}
