package io.github.jedisfailover.internal.monitor.core.sim;

import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import io.github.jedisfailover.internal.monitor.core.message.CoreView;
import io.github.jedisfailover.internal.monitor.core.message.Order;
import io.github.jedisfailover.internal.monitor.core.message.OrderResult;
import io.github.jedisfailover.internal.monitor.core.message.PersistentState;
import io.github.jedisfailover.internal.monitor.core.message.RecordReply;
import io.github.jedisfailover.internal.monitor.core.message.Target;
import io.github.jedisfailover.internal.monitor.core.settings.Departures;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/** What monitors say to each other. */
final class SimPeers {
  private record Ticket(SimMonitor from, int life, Target.Peer to) {}

  private record Asked(SimMonitor from, int life, CoreAction.AskAttach question) {}

  private final Map<Long, Asked> orders = new HashMap<>();
  private final SimWorld w;
  private final Map<Long, Ticket> tickets = new HashMap<>();
  private long nextTicket;

  SimPeers(SimWorld world) {
    this.w = world;
  }

  SimMonitor at(NodeAddress address) {
    for (SimMonitor m : w.monitors) {
      if (m.address.equals(address)) {
        return m;
      }
    }
    return null;
  }

  void ask(SimMonitor m, CoreAction.AskPeer a) {
    if (!a.candidate().equals("*")) {
      PersistentState disk = m.disk == null ? new PersistentState("", 0, List.of()) : m.disk;
      long own = disk.group(SimWorld.GROUP).map(PersistentState.Group::leaderEpoch).orElse(-1L);
      if (own < m.epochOfTry) {
        throw new AssertionError("candidate " + m.index + " asked before its vote was stored");
      }
      w.invariants.voteTold(m.index, SimWorld.GROUP, m.id, m.epochOfTry, disk);
    }
    SimMonitor to = at(a.peer().address());
    if (to == null) {
      return;
    }
    int toLife = to.life;
    long ticket = nextTicket++;
    tickets.put(ticket, new Ticket(m, m.life, a.peer()));
    w.send(
        m.address,
        to.address,
        () ->
            w.input(
                to, toLife, new CoreInput.PeerAsked(ticket, a.master(), a.epoch(), a.candidate())));
  }

  List<NodeAddress> mastersKnownToOthers(SimMonitor m) {
    return w.monitors.stream()
        .filter(to -> to != m && to.alive && !to.stalled(w.now))
        .filter(to -> w.connected(m.address, to.address))
        .flatMap(to -> to.core.view(w.now + to.skew).master(SimWorld.GROUP).stream())
        .map(group -> group.instance().address())
        .toList();
  }

  void askMembers(SimMonitor m, Target.Peer peer) {
    ask(
        m,
        peer,
        view -> {
          List<NodeAddress> replicas = replicas(view).map(r -> r.instance().address()).toList();
          return new CoreInput.MembersTold(peer, SimWorld.GROUP, replicas);
        });
  }

  void askDoubts(SimMonitor m, Target.Peer peer) {
    ask(
        m,
        peer,
        view -> {
          boolean sentinel = at(peer.address()).departures.equals(Departures.NONE);
          RecordReply reply =
              view.master(SimWorld.GROUP)
                  .filter(g -> !sentinel)
                  .map(g -> new RecordReply(g.configEpoch(), g.record(), view.canVote()))
                  .orElse(RecordReply.NONE);
          return new CoreInput.DoubtsTold(peer, SimWorld.GROUP, reply);
        });
  }

  void askCopies(SimMonitor m, Target.Peer peer) {
    ask(
        m,
        peer,
        view ->
            view.master(SimWorld.GROUP)
                .map(g -> new CoreInput.CopiesTold(peer, SimWorld.GROUP, g.copies()))
                .orElse(null)); // it does not know the group yet
  }

  void askAttach(SimMonitor m, CoreAction.AskAttach a) {
    SimMonitor to = at(a.peer().address());
    if (to == null) {
      return;
    }
    int toLife = to.life;
    long ticket = nextTicket++;
    orders.put(ticket, new Asked(m, m.life, a));
    Order order = new Order.Attach(a.masterName(), a.epoch(), a.node());
    w.send(m.address, to.address, () -> w.input(to, toLife, new CoreInput.Operator(ticket, order)));
  }

  void answer(SimMonitor m, CoreAction.AnswerOperator answer) {
    Asked asked = orders.remove(answer.ticket());
    if (asked == null) {
      return; // people have asked
    }
    CoreAction.AskAttach a = asked.question();
    boolean agreed = answer.result() instanceof OrderResult.Done;
    CoreInput told =
        new CoreInput.AttachAnswered(a.peer(), a.masterName(), a.epoch(), a.node(), agreed);
    w.send(m.address, asked.from().address, () -> w.input(asked.from(), asked.life(), told));
  }

  void askEpoch(SimMonitor m, Target.Peer peer) {
    ask(m, peer, view -> new CoreInput.EpochTold(peer, view.currentEpoch()));
  }

  private static Stream<CoreView.Replica> replicas(CoreView view) {
    return view.master(SimWorld.GROUP).stream().flatMap(g -> g.replicas().stream());
  }

  /** The peer's listener answers from its core's view, not through its core. */
  private void ask(SimMonitor m, Target.Peer peer, Function<CoreView, CoreInput> answer) {
    int life = m.life;
    SimMonitor to = at(peer.address());
    if (to == null) {
      return;
    }
    w.send(
        m.address,
        to.address,
        () -> {
          if (to.alive && !to.stalled(w.now)) {
            CoreInput told = answer.apply(to.core.view(w.now + to.skew));
            if (told != null) {
              w.send(to.address, m.address, () -> w.input(m, life, told));
            }
          }
        });
  }

  void answer(SimMonitor m, CoreAction.AnswerPeer a) {
    if (!a.leader().equals("*")) {
      PersistentState disk = m.disk == null ? new PersistentState("", 0, List.of()) : m.disk;
      w.invariants.voteTold(m.index, SimWorld.GROUP, a.leader(), a.leaderEpoch(), disk);
    }
    Ticket asked = tickets.remove(a.ticket());
    SimMonitor to = asked.from();
    w.send(
        m.address,
        to.address,
        () ->
            w.input(
                to,
                asked.life(),
                new CoreInput.PeerAnswered(
                    asked.to(), SimWorld.GROUP, a.down(), a.leader(), a.leaderEpoch())));
  }

  void pong(SimMonitor to, SimMonitor m, int life, Target target) {
    if (!to.alive) {
      return;
    }
    long wait = Math.max(0, to.stalledUntil - w.now);
    w.at(
        wait,
        () ->
            w.send(
                to.address, m.address, () -> w.input(m, life, new CoreInput.Pong(target, "PONG"))));
  }
}
