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
import java.util.Objects;
import java.util.Queue;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Warms up the JVM by simulating a failover with three monitors and three nodes in memory.
 * Otherwise the first real failover would be slow, because its code has never run. The simulation
 * performs no I/O and uses its own clock.
 */
@NullMarked
public final class CoreWarmUp {
  private static final String GROUP = "rehearsal";
  private static final List<NodeAddress> VOTERS = addresses(26_379);
  private static final List<NodeAddress> NODES = addresses(6_379);
  private static final long SETTLE_MILLIS = 1_000;
  private static final long FAILOVER_LIMIT_MILLIS = 1_000;

  private final Map<NodeAddress, SentinelCore> cores = new LinkedHashMap<>();
  private final Queue<Runnable> messages = new ArrayDeque<>();
  private final Map<Long, Consumer<CoreAction.AnswerPeer>> voteRequests = new HashMap<>();
  private NodeAddress master = NODES.get(0);
  private @Nullable NodeAddress crashed;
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
   * Runs the simulation once.
   *
   * @param copies the setting of the groups that will be monitored
   * @return whether all monitors agree on a new master at the end
   */
  public static boolean play(int copies) {
    return new CoreWarmUp().succeeds(copies);
  }

  private boolean succeeds(int copies) {
    NodeAddress first = master;
    MasterSettings settings = new MasterSettings(GROUP, 2).with(MasterOption.COPIES, copies);
    sendToAll(new CoreInput.Watch(settings, first, NODES));
    pass(SETTLE_MILLIS);
    crashed = first;
    Target.Redis target = new Target.Redis(GROUP, first);
    for (Sign sign : List.of(Sign.CLOSED, Sign.REFUSED, Sign.REFUSED)) {
      sendToAll(new LinkDown(target, "", sign));
    }
    for (long end = now + FAILOVER_LIMIT_MILLIS; now < end && master.equals(first); ) {
      pass(SentinelCore.TICK_MILLIS);
    }
    pass(SETTLE_MILLIS);
    return !master.equals(first)
        && cores.values().stream()
            .allMatch(c -> c.view(now).master(GROUP).orElseThrow().current().equals(master));
  }

  private SentinelCore core(NodeAddress voter) {
    return Objects.requireNonNull(cores.get(voter));
  }

  private void sendToAll(CoreInput input) {
    VOTERS.forEach(v -> send(v, input));
  }

  private void send(NodeAddress voter, CoreInput input) {
    messages.add(() -> core(voter).step(input, now).forEach(a -> execute(voter, a)));
  }

  private void pass(long millis) {
    for (long end = now + millis; now < end; now += SentinelCore.TICK_MILLIS) {
      sendToAll(new CoreInput.Tick());
      while (!messages.isEmpty()) {
        messages.remove().run();
      }
    }
  }

  private void execute(NodeAddress voter, CoreAction action) {
    if (action instanceof CoreAction.OpenLink command) {
      send(voter, new CoreInput.LinkUp(command.target()));
    } else if (action instanceof CoreAction.Ping command && isAlive(command.target())) {
      send(voter, new CoreInput.PingSent(command.target()));
      send(voter, new CoreInput.Pong(command.target(), "PONG"));
    } else if (action instanceof CoreAction.AskInfo command && isAlive(command.target())) {
      Target.Redis node = (Target.Redis) command.target();
      send(voter, new CoreInput.InfoRead(node, info(node, master), command.number()));
    } else if (action instanceof CoreAction.SayHello command && isAlive(command.target())) {
      send(voter, new CoreInput.HelloSaid(command.target()));
      if (command.target() instanceof Target.Peer peer) {
        send(peer.address(), new CoreInput.HelloHeard(command.hello(), true));
      }
    } else if (action instanceof CoreAction.MakeMaster command) {
      master = command.target().address();
      send(voter, new CoreInput.InfoRead(command.target(), info(command.target(), master)));
    } else if (action instanceof CoreAction.MakeReplicaOf command) {
      send(voter, new CoreInput.InfoRead(command.target(), info(command.target(), master)));
    } else if (action instanceof CoreAction.Detach command && isAlive(command.target())) {
      InfoReport detached = info(command.target(), CoreAction.Detach.NOBODY);
      send(voter, new CoreInput.Detached(command.target(), detached));
      send(voter, new CoreInput.InfoRead(command.target(), detached));
    } else {
      executeBetweenMonitors(voter, action);
    }
  }

  private boolean isAlive(Target target) {
    return !target.address().equals(crashed);
  }

  /** All nodes report the same data, whichever of them is the master. */
  private InfoReport info(Target.Redis node, NodeAddress upstream) {
    boolean isMaster = node.address().equals(upstream);
    boolean linkUp = crashed == null && upstream.equals(master);
    InfoReport.Data data =
        new InfoReport.Data(
            GROUP, 1, false, 1, "", 0, new InfoReport.Startup(false, 1, FAILOVER_LIMIT_MILLIS));
    return new InfoReport(
        node.address().host(),
        isMaster,
        isMaster ? NODES.stream().filter(n -> !n.equals(upstream)).toList() : List.of(),
        isMaster ? null : upstream,
        !isMaster && linkUp,
        false,
        0,
        100,
        1,
        true,
        false,
        "",
        data,
        InfoReport.Signs.NONE);
  }

  private void executeBetweenMonitors(NodeAddress voter, CoreAction action) {
    if (action instanceof CoreAction.AskPeer ask) {
      long ticket = tickets++;
      voteRequests.put(
          ticket,
          a ->
              send(
                  voter,
                  new CoreInput.PeerAnswered(
                      ask.peer(), GROUP, a.down(), a.leader(), a.leaderEpoch())));
      send(
          ask.peer().address(),
          new CoreInput.PeerAsked(ticket, ask.master(), ask.epoch(), ask.candidate()));
    } else if (action instanceof CoreAction.AnswerPeer answer) {
      Objects.requireNonNull(voteRequests.remove(answer.ticket())).accept(answer);
    } else if (action instanceof CoreAction.AskCopies ask) {
      core(ask.peer().address())
          .view(now)
          .master(GROUP)
          .ifPresent(g -> send(voter, new CoreInput.CopiesTold(ask.peer(), GROUP, g.copies())));
    } else if (action instanceof CoreAction.AskAttach ask) {
      send(voter, new CoreInput.AttachAnswered(ask.peer(), GROUP, ask.epoch(), ask.node(), true));
    } else if (action instanceof CoreAction.AskDoubts ask) {
      send(voter, new CoreInput.DoubtsTold(ask.peer(), GROUP, RecordReply.NONE));
    }
  }
}
