package io.github.jedisfailover.internal.source;

import io.github.jedisfailover.internal.failover.CoreView;
import io.github.jedisfailover.internal.failover.Readiness;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** What a voter in this JVM knows of the others; pure. */
final class EmbeddedOpinions {
  private static final String BY = "a voter in this JVM";

  private EmbeddedOpinions() {}

  /**
   * @param diskTrouble why this voter could not store a vote; empty if it could
   */
  static Opinions of(
      NodeAddress me, String masterName, Optional<CoreView> seen, Optional<String> diskTrouble) {
    Optional<CoreView.Master> group = seen.flatMap(v -> v.master(masterName));
    if (group.isEmpty()) {
      return Opinions.none(BY + ", which has not found the group yet");
    }
    CoreView.Master known = group.get();
    List<Opinions.Voter> voters = new ArrayList<>();
    Opinions.Claim own = new Opinions.Claim(known.current(), known.configEpoch());
    voters.add(self(me, seen.get(), diskTrouble, own));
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
      NodeAddress me, CoreView view, Optional<String> diskTrouble, Opinions.Claim names) {
    if (diskTrouble.isPresent()) {
      return new Opinions.Voter(me, true, true, false, diskTrouble.get(), names);
    }
    String says =
        view.tilt()
            ? "in TILT for " + view.tiltMillis() + " ms: its clock jumped or it got no CPU"
            : view.canVote()
                ? "in this JVM, epoch " + view.currentEpoch()
                : "in this JVM, gives no votes yet: it started without a memory of earlier ones"
                    + " (no stateDirectory, or the first start)";
    return new Opinions.Voter(me, true, true, view.canVote() && !view.tilt(), says, names);
  }

  private static Opinions.Voter peer(CoreView.Peer peer) {
    CoreView.Instance instance = peer.instance();
    boolean answers = !has(instance, "s_down") && !has(instance, "disconnected");
    String says = "answered " + instance.lastPingReplyMillis() + " ms ago";
    if (has(instance, "master_down")) {
      says += ", finds the master down";
    }
    if (answers && !peer.votes()) {
      says += ", has no saved state or cannot write to its stateDirectory";
    }
    Opinions.Claim names =
        peer.claimedMaster() == null
            ? null
            : new Opinions.Claim(peer.claimedMaster(), peer.claimedEpoch());
    return new Opinions.Voter(
        instance.address(), false, answers, answers && peer.votes(), says, names);
  }

  private static List<String> dangers(NodeAddress me, CoreView view, CoreView.Master group) {
    List<String> dangers = new ArrayList<>(sharedIds(me, view, group));
    for (NodeAddress stranger : group.strangers()) {
      dangers.add(
          "Voter "
              + stranger
              + " is not in the list of voters here: two lists can elect two masters. Give all JVMs"
              + " the same list.");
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
                "Voters "
                    + voters.stream().map(NodeAddress::toString).collect(Collectors.joining(", "))
                    + " have one identity, from a copied state directory: stop all of them but one,"
                    + " delete their stateDirectory, start them again.")
        .toList();
  }

  private static List<Opinions.Dissent> dissents(CoreView.Master group) {
    List<Opinions.Dissent> dissents = new ArrayList<>();
    NodeAddress current = group.current();
    boolean same = group.instance().address().equals(current);
    if (same && !has(group.instance(), "s_down") && isReplica(group.redis())) {
      dissents.add(new Opinions.Dissent(current.toString(), "says it is a replica"));
    }
    for (CoreView.Replica replica : group.replicas()) {
      NodeAddress address = replica.instance().address();
      if (has(replica.instance(), "s_down") || address.equals(current)) {
        continue;
      }
      if ("master".equals(replica.redis().roleReported())) {
        dissents.add(new Opinions.Dissent(address.toString(), "says it is a master"));
      } else if (replica.masterAddress() != null && !replica.masterAddress().equals(current)) {
        String says = "copies " + replica.masterAddress();
        dissents.add(new Opinions.Dissent(address.toString(), says));
      }
    }
    for (CoreView.Peer peer : group.peers()) {
      NodeAddress claim = peer.claimedMaster();
      if (claim != null && !claim.equals(current)) {
        String says = "the master is " + claim + ", epoch " + peer.claimedEpoch();
        dissents.add(new Opinions.Dissent("voter " + peer.instance().address(), says));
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
