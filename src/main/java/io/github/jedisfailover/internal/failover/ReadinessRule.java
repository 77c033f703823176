package io.github.jedisfailover.internal.failover;

import static io.github.jedisfailover.internal.failover.Times.NEVER;

import io.github.jedisfailover.internal.failover.Need.Refusal;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Finds out while all is well what would stop a failover: nodes that do not obey the orders it
 * consists of, and replicas none of which may be promoted.
 */
final class ReadinessRule {
  /** Nodes change their mind seldom, and each refusal is a line in their ACL log. */
  private static final long PERIOD = 600_000;

  /** Somebody may be mending it right now. */
  private static final long PERIOD_IN_TROUBLE = 60_000;

  private final CoreState s;
  private final MasterRule masters;

  ReadinessRule(CoreState state, MasterRule masters) {
    this.s = state;
    this.masters = masters;
  }

  void askIfDue(Group g) {
    if (!s.departures.triesOrders() || s.tilt || g.master().sDown() || g.failingOver()) {
      return;
    }
    for (WatchedNode n : g.nodes()) {
      long period = n.process().refusals() != null && n.obeys() ? PERIOD : PERIOD_IN_TROUBLE;
      boolean ready = n.link.up() && n.isKnownProcess() && !n.loads();
      if (ready && n.member() && s.now - n.process().triedAt() >= period) {
        n.process().tryCommands(s.now);
        s.act(new CoreAction.TryOrders(n.target));
      }
    }
  }

  /** Also after an order that was not obeyed: another replica is promoted then. */
  void told(Group g, CoreInput.OrdersTried in) {
    WatchedNode n = g.node(in.target().address());
    if (n == null || !s.departures.triesOrders()) {
      return;
    }
    Map<Need, Refusal> before = n.process().refusals() == null ? Map.of() : n.process().refusals();
    n.process().rejects(in.refusals());
    n.process()
        .refusals()
        .forEach(
            (need, why) -> {
              if (before.get(need) != why) {
                String text = need.told(why, List.of(shown(n))) + ".";
                s.act(new CoreAction.Note(CoreAction.Level.WARNING, text));
              }
            });
  }

  Readiness of(Group g) {
    List<String> obstacles = new ArrayList<>();
    List<String> limits = new ArrayList<>();
    List<String> besides = new ArrayList<>();
    awaitedOperator(g).ifPresent(obstacles::add);
    g.replicas.values().forEach(r -> leftAlone(g, r).ifPresent(limits::add));
    if (!s.departures.triesOrders()) {
      return new Readiness(obstacles, limits, besides);
    }
    for (Need need : Need.values()) {
      List<String> where = need.vital() ? obstacles : need.besides() ? besides : limits;
      for (Refusal why : Refusal.values()) {
        List<String> nodes =
            g.nodes().stream()
                .filter(
                    n -> n.process().refusals() != null && n.process().refusals().get(need) == why)
                .map(this::shown)
                .toList();
        if (!nodes.isEmpty()) {
          where.add(need.told(why, nodes));
        }
      }
    }
    noCandidate(g).ifPresent(obstacles::add);
    withoutDisk(g).ifPresent(limits::add);
    limits.addAll(CopyOutlook.of(s.names, g));
    return new Readiness(obstacles, limits, besides);
  }

  /** Why clients wait although a node answers at the master's address. */
  private Optional<String> awaitedOperator(Group g) {
    MasterTable.Decision decision = g.term().decision();
    if (decision.row() == MasterTable.Row.GUARDED) {
      return Optional.of(
          "Clients wait because master "
              + shown(g.master())
              + " has restarted without data and no replica that has data can be promoted. Start"
              + " the missing nodes, or choose the master with jedis-failover settle");
    }
    boolean unconfirmed = !g.term().isConfirmed() && g.master().info() != null;
    if (unconfirmed && s.now - g.term().unconfirmedSince() >= Times.JUDGEMENT) {
      return Optional.of(
          "Clients wait because "
              + ConfirmRule.rivals(g)
              + " may have replaced the stored master "
              + shown(g.master())
              + ", and no majority of the voters has confirmed it. Start the other voters, or"
              + " choose the master with jedis-failover settle");
    }
    return Optional.empty();
  }

  private Optional<String> leftAlone(Group g, WatchedNode n) {
    String why = ReplicaRule.whyLeftAlone(s, g, n);
    NodeAddress master = s.names.shown(g.currentMaster());
    return why.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "Node %s is not made a replica because %s. If its data may be deleted, run REPLICAOF %s %d on it"
                .formatted(shown(n), why, master.host(), master.port()));
  }

  private Optional<String> withoutDisk(Group g) {
    List<String> nodes =
        g.nodes().stream().filter(n -> !n.link.takesWrites()).map(this::shown).toList();
    return nodes.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "No writes are taken by "
                + String.join(", ", nodes)
                + ", for want of a disk (MISCONF). Make room there, then BGSAVE");
  }

  private String shown(WatchedNode n) {
    return s.names.shown(n.address()).toString();
  }

  /**
   * While the master is well and no replica follows it, that is what people have to look at, and
   * they are told already.
   */
  private Optional<String> noCandidate(Group g) {
    List<WatchedNode> known =
        g.replicas.values().stream().filter(r -> r.member() && r.infoAt() != NEVER).toList();
    boolean follows = known.stream().anyMatch(r -> r.usable() && r.follows(g.master().address()));
    if (known.isEmpty()
        || g.failingOver()
        || !follows && !g.master().sDown()
        || masters.candidate(g, Optional.empty()).isPresent()) {
      return Optional.empty();
    }
    return Optional.of(
        "No replica may be promoted. "
            + known.stream().map(r -> obstacle(g, r)).collect(Collectors.joining(", ")));
  }

  private String obstacle(Group g, WatchedNode r) {
    String node = shown(r);
    if (r.info().priority() == 0) {
      return "On " + node + " CONFIG SET replica-priority 100, then CONFIG REWRITE";
    } else if (!r.usable()) {
      return node + " does not answer: start it";
    } else if (!r.obeys()) {
      return node + " does not take a new role: see there";
    } else if (r.info().linkDownSeconds() < 0 || r.info().syncing()) {
      return node + " has no whole copy of the data: it needs its master";
    } else if (r.info().data().empty()) {
      return node + " is empty while others hold data: look into its log";
    }
    return node
        + (g.master().sDown()
            ? " lost its master long before the others did: if it has what you need, promote it"
                + " by hand"
            : " was not heard of lately: look at its load");
  }
}
