package io.github.jedisfailover.internal.monitor.core;

import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import io.github.jedisfailover.internal.monitor.core.message.CoreInput.LinkDown;
import io.github.jedisfailover.internal.monitor.core.message.CoreInput.LinkDown.Sign;
import io.github.jedisfailover.internal.monitor.core.message.InfoReport;
import io.github.jedisfailover.internal.monitor.core.message.PersistentState;
import io.github.jedisfailover.internal.monitor.core.message.RecordReply;
import io.github.jedisfailover.internal.monitor.core.message.Target;
import io.github.jedisfailover.internal.monitor.core.settings.Departures;
import io.github.jedisfailover.internal.monitor.core.settings.MasterOption;
import io.github.jedisfailover.internal.monitor.core.settings.MasterSettings;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/**
 * A failover that happens nowhere: three monitors and three nodes, all made up, and a master that
 * ends. A JVM is slow with code that it has never run, and the first real failover would be such a
 * moment. Nothing leaves this class, and time passes in its script only.
 */
@NullMarked
public final class CoreWarmUp {
  private static final String GROUP = "rehearsal";
  private static final List<NodeAddress> VOTERS = addresses(26_379);
  private static final List<NodeAddress> NODES = addresses(6_379);
  private static final long ACQUAINTANCE = 1_000;
  private static final long LONGEST = 1_000;

  private final Map<NodeAddress, SentinelCore> cores = new LinkedHashMap<>();
  private final Queue<Runnable> messages = new ArrayDeque<>();
  private final Map<Long, Consumer<CoreAction.AnswerPeer>> questions = new HashMap<>();
  private NodeAddress master = NODES.get(0);
  private NodeAddress dead;
  private long tickets;
  private long now;

  private CoreWarmUp() {
    for (NodeAddress voter : VOTERS) {
      String id = voter.host();
      PersistentState stored = new PersistentState(id, 0, List.of());
      cores.put(
          voter, new SentinelCore(id, voter, VOTERS, stored, true, Departures.ALL, voter.port()));
    }
  }

  private static List<NodeAddress> addresses(int port) {
    return IntStream.of(1, 2, 3).mapToObj(i -> new NodeAddress("10.0.0." + i, port)).toList();
  }

  /**
   * Plays it once.
   *
   * @param copies as in the groups that are to be served
   * @return whether another node leads in the end, and all know it
   */
  public static boolean play(int copies) {
    return new CoreWarmUp().succeeds(copies);
  }

  private boolean succeeds(int copies) {
    NodeAddress first = master;
    MasterSettings settings = new MasterSettings(GROUP, 2).with(MasterOption.COPIES, copies);
    tellAll(new CoreInput.Watch(settings, first, NODES));
    pass(ACQUAINTANCE);
    dead = first;
    Target.Redis target = new Target.Redis(GROUP, first);
    for (Sign sign : List.of(Sign.CLOSED, Sign.REFUSED, Sign.REFUSED)) {
      tellAll(new LinkDown(target, "", sign));
    }
    for (long end = now + LONGEST; now < end && master.equals(first); ) {
      pass(SentinelCore.TICK_MILLIS);
    }
    pass(ACQUAINTANCE);
    return !master.equals(first)
        && cores.values().stream()
            .allMatch(c -> c.view(now).master(GROUP).orElseThrow().current().equals(master));
  }

  private void tellAll(CoreInput input) {
    VOTERS.forEach(v -> tell(v, input));
  }

  private void tell(NodeAddress voter, CoreInput input) {
    messages.add(() -> cores.get(voter).step(input, now).forEach(a -> obey(voter, a)));
  }

  private void pass(long millis) {
    for (long end = now + millis; now < end; now += SentinelCore.TICK_MILLIS) {
      tellAll(new CoreInput.Tick());
      while (!messages.isEmpty()) {
        messages.remove().run();
      }
    }
  }

  private void obey(NodeAddress voter, CoreAction action) {
    if (action instanceof CoreAction.OpenLink order) {
      tell(voter, new CoreInput.LinkUp(order.target()));
    } else if (action instanceof CoreAction.Ping order && isThere(order.target())) {
      tell(voter, new CoreInput.PingSent(order.target()));
      tell(voter, new CoreInput.Pong(order.target(), "PONG"));
    } else if (action instanceof CoreAction.AskInfo order && isThere(order.target())) {
      Target.Redis node = (Target.Redis) order.target();
      tell(voter, new CoreInput.InfoRead(node, info(node, master), order.number()));
    } else if (action instanceof CoreAction.SayHello order && isThere(order.target())) {
      tell(voter, new CoreInput.HelloSaid(order.target()));
      if (order.target() instanceof Target.Peer peer) {
        tell(peer.address(), new CoreInput.HelloHeard(order.hello(), true));
      }
    } else if (action instanceof CoreAction.MakeMaster order) {
      master = order.target().address();
      tell(voter, new CoreInput.InfoRead(order.target(), info(order.target(), master)));
    } else if (action instanceof CoreAction.MakeReplicaOf order) {
      tell(voter, new CoreInput.InfoRead(order.target(), info(order.target(), master)));
    } else if (action instanceof CoreAction.Detach order && isThere(order.target())) {
      InfoReport alone = info(order.target(), CoreAction.Detach.NOBODY);
      tell(voter, new CoreInput.Detached(order.target(), alone));
      tell(voter, new CoreInput.InfoRead(order.target(), alone));
    } else {
      converse(voter, action);
    }
  }

  private boolean isThere(Target target) {
    return !target.address().equals(dead);
  }

  /** All have the same, whoever leads. */
  private InfoReport info(Target.Redis node, NodeAddress copied) {
    boolean leads = node.address().equals(copied);
    boolean fed = dead == null && copied.equals(master);
    InfoReport.Data data =
        new InfoReport.Data(GROUP, 1, false, 1, "", 0, new InfoReport.Startup(false, 1, LONGEST));
    return new InfoReport(
        node.address().host(),
        leads,
        leads ? NODES.stream().filter(n -> !n.equals(copied)).toList() : List.of(),
        leads ? null : copied,
        !leads && fed,
        false,
        0,
        100,
        1,
        true,
        false,
        "",
        data);
  }

  private void converse(NodeAddress voter, CoreAction action) {
    if (action instanceof CoreAction.AskPeer ask) {
      long ticket = tickets++;
      questions.put(
          ticket,
          a ->
              tell(
                  voter,
                  new CoreInput.PeerAnswered(
                      ask.peer(), GROUP, a.down(), a.leader(), a.leaderEpoch())));
      tell(
          ask.peer().address(),
          new CoreInput.PeerAsked(ticket, ask.master(), ask.epoch(), ask.candidate()));
    } else if (action instanceof CoreAction.AnswerPeer answer) {
      questions.remove(answer.ticket()).accept(answer);
    } else if (action instanceof CoreAction.AskCopies ask) {
      cores
          .get(ask.peer().address())
          .view(now)
          .master(GROUP)
          .ifPresent(g -> tell(voter, new CoreInput.CopiesTold(ask.peer(), GROUP, g.copies())));
    } else if (action instanceof CoreAction.AskAttach ask) {
      tell(voter, new CoreInput.AttachAnswered(ask.peer(), GROUP, ask.epoch(), ask.node(), true));
    } else if (action instanceof CoreAction.AskDoubts ask) {
      tell(voter, new CoreInput.DoubtsTold(ask.peer(), GROUP, RecordReply.NONE));
    }
  }
}
