package io.github.jedisfailover.internal.monitor.listener.commands;

import io.github.jedisfailover.internal.base.text.AvoidReason;
import io.github.jedisfailover.internal.base.text.ReadinessFields;
import io.github.jedisfailover.internal.monitor.core.message.CoreView;
import io.github.jedisfailover.internal.monitor.core.message.OrderResult;
import io.github.jedisfailover.internal.monitor.core.settings.MasterOption;
import io.github.jedisfailover.internal.monitor.wire.Reply;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The instances as Sentinel prints them: fixed order of fields, all values bulk strings. */
public final class SentinelReplies {
  private SentinelReplies() {}

  static Reply master(CoreView.Master master, Optional<String> diskTrouble) {
    return fields(master, diskTrouble).reply();
  }

  /** With the run id of the process that may be used, empty while there is none, if we judge. */
  static Reply masterForObserver(CoreView.Master master, Optional<String> diskTrouble) {
    Fields fields = withVerdict(master, diskTrouble);
    if (!master.settings().hasChosenCopies()) {
      fields.add("copies-on-request", 1);
    }
    if (master.process().judged()) {
      fields.add("usable-runid", String.join(",", master.process().runIds()));
    }
    if (master.copies().copies() > 0) {
      fields.add("copies", master.copies().copies());
      fields.add("copies-obstacle", master.copiesObstacle());
      fields.add(
          "copies-when-uncertain", master.settings().promotesUncertain() ? "promote" : "wait");
    }
    if (!master.uncounted().isEmpty()) {
      List<String> addresses = master.uncounted().stream().map(Object::toString).toList();
      fields.add("copies-uncounted", String.join(",", addresses));
    }
    return fields.reply();
  }

  static Reply masterForCommandLine(CoreView.Master master, Optional<String> diskTrouble) {
    return withVerdict(master, diskTrouble).reply();
  }

  /** During a failover, the other fields still describe the former master. */
  private static Fields withVerdict(CoreView.Master master, Optional<String> diskTrouble) {
    Fields fields = fields(master, diskTrouble);
    if (master.diverged() && master.current().equals(master.instance().address())) {
      fields.add(AvoidReason.FIELD, AvoidReason.DIVERGED_MASTER.word());
    }
    return fields;
  }

  private static Fields fields(CoreView.Master master, Optional<String> diskTrouble) {
    Fields fields = new Fields();
    instance(fields, master.instance(), 1, master.failoverState());
    redis(fields, master.redis());
    fields.add("config-epoch", master.configEpoch());
    fields.add("num-slaves", master.replicas().size());
    fields.add("num-other-sentinels", master.peers().size());
    for (MasterOption option : MasterOption.values()) {
      String value = master.settings().text(option);
      if (option.isInReply() && !value.isEmpty()) {
        fields.add(option.wireName(), value);
      }
    }
    if (master.settings().copies() > 0) {
      fields.add(MasterOption.COPIES.wireName(), master.settings().copies());
    }
    remarks(fields, ReadinessFields.OBSTACLES, master.readiness().obstacles());
    remarks(fields, ReadinessFields.LIMITS, master.readiness().limits());
    remarks(fields, ReadinessFields.BESIDES, master.readiness().besides());
    diskTrouble.ifPresent(why -> fields.add(ReadinessFields.VOTES_WITHHELD, why));
    if (master.stateMissing()) {
      fields.add(ReadinessFields.STATE_MISSING, 1);
    }
    return fields;
  }

  private static void remarks(Fields fields, String name, List<String> remarks) {
    if (!remarks.isEmpty()) {
      fields.add(name, ReadinessFields.join(remarks));
    }
  }

  static Reply replica(CoreView.Replica replica) {
    return fields(replica).reply();
  }

  /** With our word on whether it is to be read from: a Sentinel's fields tell of its link alone. */
  static Reply replicaForObserver(CoreView.Replica replica) {
    Fields fields = fields(replica);
    fields.add("serves-reads", replica.serves() ? 1 : 0);
    if (!replica.verdict().isEmpty()) {
      fields.add(AvoidReason.FIELD, replica.verdict());
    }
    return fields.reply();
  }

  private static Fields fields(CoreView.Replica replica) {
    Fields fields = new Fields();
    instance(fields, replica.instance(), 1, null);
    redis(fields, replica.redis());
    NodeAddress of = replica.masterAddress();
    fields.add("master-link-down-time", replica.masterLinkDownMillis());
    fields.add("master-link-status", replica.linkUp() ? "ok" : "err");
    fields.add("master-host", of == null ? "?" : of.host());
    fields.add("master-port", of == null ? 0 : of.port());
    fields.add("slave-priority", replica.priority());
    fields.add("slave-repl-offset", replica.offset());
    fields.add("replica-announced", replica.announced() ? 1 : 0);
    return fields;
  }

  static Reply peer(CoreView.Peer peer) {
    Fields fields = new Fields();
    instance(fields, peer.instance(), peer.linkShares(), null);
    fields.add("last-hello-message", peer.lastHelloMillis());
    String leader = peer.votedLeader();
    fields.add("voted-leader", leader == null || leader.isEmpty() ? "?" : leader);
    fields.add("voted-leader-epoch", peer.votedLeaderEpoch());
    return fields.reply();
  }

  /** The answer to IS-MASTER-DOWN-BY-ADDR. */
  public static Reply vote(boolean down, String leader, long leaderEpoch) {
    return new Reply.Array(
        List.of(new Reply.Int(down ? 1 : 0), new Reply.Bulk(leader), new Reply.Int(leaderEpoch)));
  }

  /** The answer to an operator's order. */
  public static Reply order(OrderResult result) {
    if (result instanceof OrderResult.Count count) {
      return new Reply.Int(count.value());
    }
    return result instanceof OrderResult.Refused refused
        ? new Reply.Error(refused.text())
        : Reply.Simple.OK;
  }

  /**
   * Sentinel's replies if voters are missing or nothing is wrong. Otherwise an obstacle makes the
   * reply an error, and other remarks are appended to it.
   */
  static Reply quorum(CoreView.Master master, Optional<String> diskTrouble) {
    long usable = 1 + master.peers().stream().filter(p -> p.instance().sDownMillis() < 0).count();
    return noQuorum(master, usable).orElseGet(() -> readiness(master, diskTrouble, usable));
  }

  private static boolean isReachable(CoreView.Peer peer) {
    return peer.instance().sDownMillis() < 0 && !peer.instance().flags().contains("disconnected");
  }

  private static Optional<Reply> noQuorum(CoreView.Master master, long usable) {
    int voters = master.peers().size() + 1;
    boolean fewForQuorum = usable < master.quorum();
    boolean fewForMajority = usable < voters / 2 + 1;
    if (!fewForQuorum && !fewForMajority) {
      return Optional.empty();
    }
    List<String> reasons = new ArrayList<>();
    if (fewForQuorum) {
      reasons.add("Not enough available Sentinels to reach the specified quorum for this master");
    }
    if (fewForMajority) {
      reasons.add("Not enough available Sentinels to reach the majority and authorize a failover");
    }
    return Optional.of(
        new Reply.Error("NOQUORUM " + usable + " usable Sentinels. " + String.join(". ", reasons)));
  }

  private static Reply readiness(
      CoreView.Master master, Optional<String> diskTrouble, long usable) {
    List<String> remarks = new ArrayList<>(master.readiness().obstacles());
    long others =
        master.peers().stream().filter(p -> p.instance().sDownMillis() < 0 && p.votes()).count();
    int needed = Math.max(master.quorum(), (master.peers().size() + 1) / 2 + 1);
    // A trial write finds a full disk before the core has to store a vote.
    if (remarks.isEmpty() && diskTrouble.isPresent() && others < needed) {
      remarks.add(
          "This monitor is needed for a failover but cannot save its votes. Make its"
              + " state directory writable");
    }
    boolean possible = remarks.isEmpty();
    remarks.addAll(master.readiness().limits());
    String text = ReadinessFields.join(remarks);
    if (!possible) {
      // A disconnected monitor is an obstacle before it is marked as down.
      long reachable = 1 + master.peers().stream().filter(SentinelReplies::isReachable).count();
      return noQuorum(master, reachable).orElse(new Reply.Error("NOFAILOVER " + text));
    }
    String ok =
        "OK " + usable + " usable Sentinels. Quorum and failover authorization can be reached";
    return new Reply.Simple(text.isEmpty() ? ok : ok + ". " + text);
  }

  private static void instance(
      Fields fields, CoreView.Instance i, int refCount, String failoverState) {
    fields.add("name", i.name());
    fields.add("ip", i.address().host());
    fields.add("port", i.address().port());
    fields.add("runid", i.runId() == null ? "" : i.runId());
    fields.add("flags", i.flags());
    fields.add("link-pending-commands", i.pendingCommands());
    fields.add("link-refcount", refCount);
    if (failoverState != null) {
      fields.add("failover-state", failoverState);
    }
    fields.add("last-ping-sent", i.lastPingSentMillis());
    fields.add("last-ok-ping-reply", i.lastOkPingMillis());
    fields.add("last-ping-reply", i.lastPingReplyMillis());
    if (i.sDownMillis() >= 0) {
      fields.add("s-down-time", i.sDownMillis());
    }
    if (i.oDownMillis() >= 0) {
      fields.add("o-down-time", i.oDownMillis());
    }
    fields.add("down-after-milliseconds", i.downAfterMillis());
  }

  private static void redis(Fields fields, CoreView.RedisPart redis) {
    fields.add("info-refresh", redis.infoRefreshMillis());
    fields.add("role-reported", redis.roleReported());
    fields.add("role-reported-time", redis.roleReportedMillis());
  }

  /** Collects names and values in order. */
  private static final class Fields {
    private final List<String> flat = new ArrayList<>();

    void add(String name, String value) {
      flat.add(name);
      flat.add(value);
    }

    void add(String name, long value) {
      add(name, Long.toString(value));
    }

    Reply reply() {
      return Reply.Pairs.ofBulks(flat);
    }
  }
}
