package io.github.jedisfailover.internal.monitor.core.watch;

import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import io.github.jedisfailover.internal.monitor.core.message.InfoReport;
import io.github.jedisfailover.internal.monitor.core.safety.ReplicaRule;
import io.github.jedisfailover.internal.monitor.core.state.CoreState;
import io.github.jedisfailover.internal.monitor.core.state.Group;
import io.github.jedisfailover.internal.monitor.core.state.WatchedNode;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * Finds a missing named node through the replicas, while the JVM's DNS cache still has its previous
 * address. A replica knows the addresses of its own replicas and of its master. A reported address
 * counts as a former one, and is left alone, until the server there confirms the report.
 *
 * <p>Only voters use this rule, because a leader of node election identifies nodes by their labels.
 */
@NullMarked
public final class ReportedAddressRule {
  /** Covers the rounding of a server's uptime, and the delay before a loss is noticed. */
  private static final long TOLERANCE_MILLIS = 2_000;

  private static final int MAX_ADDRESSES = 128;

  private final CoreState s;

  public ReportedAddressRule(CoreState state) {
    this.s = state;
  }

  /** How long a named member has not answered, at most; 0 if there is none to search for. */
  long missingMillis(Group g) {
    if (s.elected) {
      return 0;
    }
    long longest = 0;
    for (NodeAddress address : g.seeds.bound().values()) {
      WatchedNode n = g.node(address);
      if (n != null && n.member() && n.isAbsent(s.now)) {
        longest = Math.max(longest, Math.max(1, n.link.silence(s.now)));
      }
    }
    return longest;
  }

  /** Called after an INFO reply of a node that is not the master. */
  void read(Group g, WatchedNode n) {
    long missing = missingMillis(g);
    if (missing == 0) {
      g.reportedBy.clear();
      return;
    }
    Optional.ofNullable(g.reportedBy.get(n.address()))
        .map(g::node)
        .filter(reporter -> reporter.info() != null)
        .ifPresent(reporter -> confirm(g, n, reporter.info(), missing));
    boolean ours = !n.info().master() || n.address().equals(g.currentMaster());
    if (n.member() && ours && ReplicaRule.whyLeftAlone(s, g, n).isEmpty()) {
      n.info().replicas().forEach(address -> examine(g, n, address));
      if (missingUpstream(g, n.info()).isPresent()) {
        s.act(new CoreAction.AskUpstream(n.target));
      }
    }
  }

  public void onReply(Group g, CoreInput.UpstreamRead in) {
    Optional.ofNullable(g.node(in.target().address())).ifPresent(n -> examine(g, n, in.address()));
  }

  /** The host name under which a replica reaches a node that this monitor does not reach. */
  private Optional<NodeAddress> missingUpstream(Group g, InfoReport replica) {
    return Optional.ofNullable(replica.masterAddress())
        .filter(name -> replica.linkUp() && g.seeds.bound().containsKey(name))
        .filter(
            name ->
                Optional.ofNullable(g.node(g.known(s.names, name)))
                    .filter(n -> n.isAbsent(s.now))
                    .isPresent());
  }

  /** Each address is tried once while a node is missing. */
  private void examine(Group g, WatchedNode reporter, NodeAddress reported) {
    NodeAddress address = g.known(s.names, reported);
    boolean first =
        g.reportedBy.size() < MAX_ADDRESSES
            && g.reportedBy.put(address, reporter.address()) == null;
    if (first && g.node(address) == null) {
      g.seeds.retire(address);
      s.watch(g, address);
    }
  }

  /** A chained replica that ran before the node went missing is not that node. */
  private void confirm(Group g, WatchedNode n, InfoReport reporter, long missingMillis) {
    InfoReport.Data data = n.info().data();
    if (reporter.replicas().contains(n.address())) {
      if (data.startup().uptimeSeconds() * 1_000 <= missingMillis + TOLERANCE_MILLIS) {
        g.seeds.reinstate(n.address());
      }
    } else if (!n.info().replicas().isEmpty() && data.sameHistory(reporter.data())) {
      missingUpstream(g, reporter).ifPresent(name -> g.seeds.learn(name, n.address()));
    }
  }
}
