package io.github.jedisfailover.internal.discovery.embedded;

import io.github.jedisfailover.internal.discovery.Opinions;
import io.github.jedisfailover.internal.monitor.core.message.CoreView;
import io.github.jedisfailover.internal.monitor.core.message.Readiness;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** What a voter in this JVM knows of the others; pure. */
final class EmbeddedOpinions {
  private static final String BY = "a monitor in this JVM";

  private EmbeddedOpinions() {}

  /**
   * @param diskTrouble why this voter could not store a vote; empty if it could
   */
  static Opinions of(
      NodeAddress me, String masterName, Optional<CoreView> seen, Optional<String> diskTrouble) {
    Optional<CoreView.Master> group = seen.flatMap(v -> v.master(masterName));
    if (group.isEmpty()) {
      String unchecked =
          "The monitor in this JVM has not checked group '"
              + masterName
              + "' yet, so it is unknown whether a failover is possible.";
      return new Opinions(BY, 0, List.of(), List.of(), Opinions.Outlook.GOOD, List.of(unchecked));
    }
    CoreView.Master known = group.get();
    List<Opinions.Voter> voters = new ArrayList<>();
    Opinions.Claim own = new Opinions.Claim(known.current(), known.configEpoch());
    voters.add(self(me, seen.get(), known.stateMissing(), diskTrouble, own));
    known.peers().forEach(p -> voters.add(peer(p)));
    Readiness readiness = known.readiness();
    return new Opinions(
        BY,
        known.quorum(),
        voters,
        dissents(known),
        new Opinions.Outlook(readiness.obstacles(), readiness.limits()),
        dangers(me, seen.get(), known));
  }

  private static Opinions.Voter self(
      NodeAddress me,
      CoreView view,
      boolean stateMissing,
      Optional<String> diskTrouble,
      Opinions.Claim names) {
    if (diskTrouble.isPresent()) {
      return new Opinions.Voter(me, true, true, false, diskTrouble.get(), names);
    }
    String says =
        view.tilt()
            ? "it has been in TILT mode for "
                + view.tiltMillis()
                + " ms, because the JVM was paused or its clock jumped"
            : view.canVote()
                ? "in this JVM, epoch " + view.currentEpoch()
                : stateMissing
                    ? "it has no saved state (first start, or no stateDirectory) and must hear"
                        + " from the other monitors first"
                    : "it cannot write to its stateDirectory";
    return new Opinions.Voter(me, true, true, view.canVote() && !view.tilt(), says, names);
  }

  private static Opinions.Voter peer(CoreView.Peer peer) {
    CoreView.Instance instance = peer.instance();
    boolean answers = !has(instance, "s_down") && !has(instance, "disconnected");
    String says = contact(peer, answers);
    if (has(instance, "master_down")) {
      says += ", reports the master as down";
    }
    if (answers && !peer.votes()) {
      says = "it has no saved state or cannot write to its stateDirectory (" + says + ")";
    }
    Opinions.Claim names =
        peer.claimedMaster() == null
            ? null
            : new Opinions.Claim(peer.claimedMaster(), peer.claimedEpoch());
    return new Opinions.Voter(
        instance.address(), false, answers, answers && peer.votes(), says, names);
  }

  /**
   * The age of the last reply starts with the link, so it does not prove that there was a reply.
   */
  private static String contact(CoreView.Peer peer, boolean answers) {
    if (peer.claimedMaster() == null) {
      return answers
          ? "connected, but no report on the group yet"
          : "no report on the group since the monitor in this JVM started";
    }
    return "last contact " + peer.instance().lastOkPingMillis() + " ms ago";
  }

  private static List<String> dangers(NodeAddress me, CoreView view, CoreView.Master group) {
    List<String> dangers = new ArrayList<>(sharedIds(me, view, group));
    for (NodeAddress stranger : group.strangers()) {
      dangers.add(
          "Monitor "
              + stranger
              + " is not in this JVM's list of monitors. Different lists can elect two"
              + " masters (split brain). Configure the same list in all JVMs.");
    }
    return dangers;
  }

  private static List<String> sharedIds(NodeAddress me, CoreView view, CoreView.Master group) {
    Map<String, List<NodeAddress>> byId = new TreeMap<>();
    byId.computeIfAbsent(view.myId(), id -> new ArrayList<>()).add(me);
    for (CoreView.Peer peer : group.peers()) {
      String id = peer.instance().runId();
      byId.computeIfAbsent(id, any -> new ArrayList<>()).add(peer.instance().address());
    }
    byId.remove(""); // not heard yet
    return byId.values().stream()
        .filter(voters -> voters.size() > 1)
        .map(
            voters ->
                "Monitors "
                    + voters.stream().map(NodeAddress::toString).collect(Collectors.joining(", "))
                    + " share one identity, because a state directory was copied. Stop all but"
                    + " one of them, delete their stateDirectory and start them again.")
        .toList();
  }

  private static List<Opinions.Dissent> dissents(CoreView.Master group) {
    List<Opinions.Dissent> dissents = new ArrayList<>();
    NodeAddress current = group.current();
    boolean same = group.instance().address().equals(current);
    if (same && !has(group.instance(), "s_down") && isReplica(group.redis())) {
      dissents.add(new Opinions.Dissent(current.toString(), "reports the role replica"));
    }
    for (CoreView.Replica replica : group.replicas()) {
      NodeAddress address = replica.instance().address();
      if (has(replica.instance(), "s_down") || address.equals(current)) {
        continue;
      }
      if ("master".equals(replica.redis().roleReported())) {
        dissents.add(new Opinions.Dissent(address.toString(), "reports the role master"));
      } else if (replica.masterAddress() != null && !replica.masterAddress().equals(current)) {
        String says = "replicates from " + replica.masterAddress();
        dissents.add(new Opinions.Dissent(address.toString(), says));
      }
    }
    for (CoreView.Peer peer : group.peers()) {
      NodeAddress claim = peer.claimedMaster();
      if (claim != null && !claim.equals(current)) {
        String says = "reports the master " + claim + ", epoch " + peer.claimedEpoch();
        dissents.add(new Opinions.Dissent("monitor " + peer.instance().address(), says));
      }
    }
    return dissents;
  }

  private static boolean isReplica(CoreView.RedisPart redis) {
    return "slave".equals(redis.roleReported());
  }

  private static boolean has(CoreView.Instance instance, String flag) {
    return List.of(instance.flags().split(",")).contains(flag);
  }
}
