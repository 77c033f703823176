package io.github.jedisfailover.internal.monitor.election.leader;

import io.github.jedisfailover.internal.base.text.IpText;
import io.github.jedisfailover.internal.base.text.NodeInfo;
import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.InfoReport;
import io.github.jedisfailover.internal.monitor.core.message.Target;
import io.github.jedisfailover.internal.monitor.election.context.Context;
import io.github.jedisfailover.internal.monitor.election.identity.ReplicationAddresses;
import io.github.jedisfailover.internal.monitor.election.register.ConnectionEnds;
import io.github.jedisfailover.internal.monitor.election.register.ElectionRecord;
import io.github.jedisfailover.internal.monitor.election.register.NodeReport;
import io.github.jedisfailover.internal.monitor.election.register.RewriteRule;
import io.github.jedisfailover.internal.monitor.wire.InfoParser;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Gives the master's IP address to replicas that are linked by a host name. Redis resolves that
 * name on its main thread as soon as the link drops, so silent DNS would prevent the failover.
 *
 * <p>The change interrupts a working link. It is therefore made on one replica at a time, and only
 * while fresh replies show that all members replicate from the master.
 */
@NullMarked
final class NameReplacement {
  private static final long FRESH_MILLIS = 1_000;
  private static final long DEFAULT_BACKLOG_BYTES = 1 << 20;

  private final Context context;
  private final ReplicationAddresses addresses;
  private final Map<NodeAddress, Reading> readings = new TreeMap<>();

  /**
   * The replicas that have not connected to the address yet. No attempt follows until they have.
   */
  private final Set<NodeAddress> attempted = new TreeSet<>();

  private long replacedAt = Context.NEVER;

  /** A node's last reply to {@code INFO}, with its own addresses. */
  private static final class Reading {
    final InfoReport info;
    final long at;
    boolean askedAgain;

    /** Where its link leads; {@code null} unless the link has a name that may be replaced. */
    @Nullable NodeAddress peer;

    Reading(InfoReport info, long at) {
      this.info = info;
      this.at = at;
    }
  }

  NameReplacement(Context context, ReplicationAddresses addresses) {
    this.context = context;
    this.addresses = addresses;
  }

  /** Called when the node has reconnected, or is sent another role. */
  void forget(NodeAddress node) {
    readings.remove(node);
    attempted.remove(node);
  }

  void retain(Set<NodeAddress> nodes) {
    readings.keySet().retainAll(nodes);
    attempted.retainAll(nodes);
  }

  void read(LeaderLink link, InfoReport info) {
    Reading reading = new Reading(info, context.now());
    readings.put(link.address, reading);
    NodeAddress upstream = info.masterAddress();
    if (upstream == null || !info.linkUp()) {
      return;
    }
    if (IpText.isIp(upstream.host())) {
      attempted.remove(link.address);
    } else if (!attempted.contains(link.address)
        && RewriteRule.permission(link.seizure().report().register())
            == RewriteRule.Permission.ALLOWED) {
      link.seizure()
          .channel
          .send(
              List.of(LeaderAddresses.MASTER_LINK),
              replies ->
                  ConnectionEnds.first(replies.get(0))
                      .ifPresent(ends -> reading.peer = ends.peer()));
    }
  }

  /** Returns the replica that is sent the address, if any. */
  Optional<NodeAddress> advance(ElectionRecord record, LeaderLinks links) {
    List<LeaderLink> members = links.carriers(record.members().all());
    Reading master = readings.get(record.master());
    if (master == null
        || record.paused()
        || context.managers().arePresent(context.now())
        || members.size() < Math.max(3, record.members().size())
        || !members.stream().allMatch(link -> readings.containsKey(link.address))) {
      return Optional.empty();
    }
    List<LeaderLink> unlinked =
        members.stream().filter(link -> !isLinked(link, record, master.info)).toList();
    if (!unlinked.isEmpty()) {
      if (context.now() - replacedAt < FRESH_MILLIS) {
        unlinked.forEach(
            this::askForCore); // The core would notice the new link only a second later.
      }
      return Optional.empty();
    }
    for (LeaderLink link : members) {
      NodeAddress peer = of(link).peer;
      if (peer != null
          && addresses.isDirect(record.master(), peer)
          && refresh(members)
          && canResume(of(link).info, master.info)) {
        replace(link, peer);
        return Optional.of(link.address);
      }
    }
    return Optional.empty();
  }

  /** A reply that was in flight during the last replacement still shows the link by name. */
  private boolean isLinked(LeaderLink link, ElectionRecord record, InfoReport master) {
    InfoReport info = of(link).info;
    return link.address.equals(record.master())
        ? info.master()
        : info.linkUp()
            && info.data().sameHistory(master.data())
            && !attempted.contains(link.address);
  }

  /** Returns whether all replies are fresh, and requests new ones if not. */
  private boolean refresh(List<LeaderLink> members) {
    boolean fresh = members.stream().allMatch(link -> context.now() - of(link).at < FRESH_MILLIS);
    if (!fresh && members.stream().noneMatch(link -> of(link).askedAgain)) {
      members.forEach(this::reread); // Offsets are comparable only if they are read together.
    }
    return fresh;
  }

  /** A replica that lags by more than the backlog would need a full resynchronization. */
  private static boolean canResume(InfoReport replica, InfoReport master) {
    long backlog =
        NodeInfo.parse(master.raw()).number("repl_backlog_size").orElse(DEFAULT_BACKLOG_BYTES);
    return master.data().offset() - replica.data().offset() < backlog / 2;
  }

  private void replace(LeaderLink link, NodeAddress address) {
    context.log(
        CoreAction.Level.NOTICE,
        "Replica %s is given the master's address %s in place of its name, so that it cannot block in a DNS lookup"
            .formatted(link.address, address));
    attempted.add(link.address);
    replacedAt = context.now();
    link.execute(new CoreAction.MakeReplicaOf(target(link), address, false));
  }

  /** The core must not see this reply, or it would postpone its own requests. */
  private void reread(LeaderLink link) {
    of(link).askedAgain = true;
    link.seizure()
        .channel
        .send(
            List.of(NodeReport.INFO),
            replies -> {
              if (replies.get(0) instanceof String text) {
                read(link, InfoParser.parse(text));
              }
            });
  }

  private void askForCore(LeaderLink link) {
    if (!of(link).askedAgain) {
      of(link).askedAgain = true;
      link.execute(new CoreAction.AskInfo(target(link)));
    }
  }

  private Reading of(LeaderLink link) {
    return Objects.requireNonNull(readings.get(link.address));
  }

  private Target.Redis target(LeaderLink link) {
    return new Target.Redis(context.settings().name(), link.address);
  }
}
