package io.github.jedisfailover.internal.monitor.core.durability;

import io.github.jedisfailover.internal.base.text.NodeInfo;
import io.github.jedisfailover.internal.base.text.Problem;
import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.InfoReport;
import io.github.jedisfailover.internal.monitor.core.safety.AddressAliasRule;
import io.github.jedisfailover.internal.monitor.core.state.CoreState;
import io.github.jedisfailover.internal.monitor.core.state.Group;
import io.github.jedisfailover.internal.monitor.core.state.Group.StreamReader;
import io.github.jedisfailover.internal.monitor.core.state.WatchedNode;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * Recognizes stream readers: programs such as migration tools, which the master lists as replicas
 * but which no failover can query or promote. It applies only with {@code copies}.
 *
 * <p>Clients recognize a reader without a port themselves. They learn of any other reader from its
 * remark, and count its acknowledgements until then. Failovers therefore wait for such a reader
 * until the remark has reached the clients and {@link SyncReplicaRemovalRule} has removed it.
 */
@NullMarked
public final class StreamReaderRule {
  /** The time for a remark to reach the clients, in addition to their polling interval. */
  private static final long DELIVERY_MILLIS = 1_500;

  /** Covers a reader that reconnects, and a replica whose last INFO is outdated. */
  private static final long MEMORY_MILLIS = 5_000;

  /** The failures of a connection that another program has accepted. They are never localized. */
  private static final Pattern NOT_REDIS =
      Pattern.compile(
          "Unknown reply|Unexpected end of stream|Connection reset|Read timed out|no reply within|unrecognized SSL message");

  private final CoreState s;
  private final AddressAliasRule aliases;

  public StreamReaderRule(CoreState state, AddressAliasRule aliases) {
    this.s = state;
    this.aliases = aliases;
  }

  /** Called after an INFO reply of the master. */
  public void read(Group g) {
    if (g.settings.copies() == 0) {
      g.readers.clear();
      return;
    }
    List<WatchedNode> candidates =
        g.replicas.values().stream().filter(n -> isNotRedis(g, n)).toList();
    if (candidates.isEmpty() && g.readers.isEmpty() || s.tilt || !g.isMasterInUse()) {
      return;
    }
    Map<NodeAddress, NodeAddress> listed = new HashMap<>();
    for (NodeAddress address : g.master().info().replicas()) {
      listed.put(g.known(s.names, aliases.resolveLoopback(g, g.master(), address)), address);
    }
    if (!mayHideReplica(g, listed.keySet())) {
      candidates.forEach(n -> confirm(g, n, listed));
    }
    for (NodeAddress address : List.copyOf(g.readers.keySet())) {
      advance(g, address, listed.containsKey(address));
    }
  }

  /** A host that does not respond at all may run a replica behind a network partition. */
  private static boolean isNotRedis(Group g, WatchedNode n) {
    return n.listedAs() != null
        && AddressAliasRule.isUnreachable(g, n)
        && !g.seeds.isFormer(n.address())
        && (n.link.host.refuses() || NOT_REDIS.matcher(n.link.lostBy()).find());
  }

  /**
   * Whether the master may list one of the known replicas under an address that NAT has translated.
   */
  private static boolean mayHideReplica(Group g, Set<NodeAddress> listed) {
    List<WatchedNode> known =
        g.replicas.values().stream()
            .filter(r -> r.aliasOf() == null && !AddressAliasRule.isUnreachable(g, r))
            .toList();
    return known.stream().allMatch(r -> r.listedAs() == null)
        || known.stream().anyMatch(r -> !listed.contains(r.address()) && mayBeConnected(g, r));
  }

  /** A replica that the master has never listed may have connected since its last INFO. */
  private static boolean mayBeConnected(Group g, WatchedNode r) {
    return r.listedAs() == null
        ? !r.link.host.refuses()
        : r.usable() && r.follows(g.master().address());
  }

  private void confirm(Group g, WatchedNode n, Map<NodeAddress, NodeAddress> listed) {
    StreamReader before = g.readers.get(n.address());
    if (before == null || listed.containsKey(n.address())) {
      long since = before == null ? s.now : before.since();
      g.readers.put(
          n.address(),
          new StreamReader(listed.getOrDefault(n.address(), n.listedAs()), since, s.now));
    }
    if (n.member() || n.named()) {
      n.leave();
      s.persist();
    }
  }

  private void advance(Group g, NodeAddress address, boolean listed) {
    if ((!listed || isIgnored(s, g, address)) && g.attachments().nodes.contains(address)) {
      g.attachments().beginRemoval(address);
    }
    StreamReader reader = g.readers.get(address);
    if (reader != null && s.now - reader.confirmedAt() > MEMORY_MILLIS) {
      g.readers.remove(address);
      WatchedNode n = g.replicas.get(address);
      if (!listed && n != null && AddressAliasRule.isUnreachable(g, n)) {
        g.forget(List.of(address));
        s.act(new CoreAction.CloseLink(n.target));
      }
    }
  }

  /** Whether this is a reader whose acknowledgements the clients no longer count. */
  static boolean isIgnored(CoreState s, Group g, NodeAddress address) {
    StreamReader reader = g.readers.get(address);
    long polling = s.elected ? 0 : g.settings.downAfterMillis() / 4;
    return reader != null && s.now - reader.since() >= polling + DELIVERY_MILLIS;
  }

  /** Adds a remark for each reader. */
  static void addTo(List<String> limits, Group g) {
    Set<String> readers = new TreeSet<>();
    g.readers.values().forEach(reader -> readers.add(reader.listedAs().toString()));
    InfoReport info = g.master().info();
    if (info != null && info.raw().contains(",port=0,")) {
      readers.addAll(NodeInfo.parse(info.raw()).readersWithoutPort());
    }
    for (String reader : readers) {
      limits.add(
          Problem.Kind.STREAM_READER.about(reader)
              + ", so its acknowledgements do not count for 'copies'. If it is a migration or backup tool, attach it to a replica");
    }
  }
}
