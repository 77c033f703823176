package io.github.jedisfailover.internal.monitor.election;

import io.github.jedisfailover.internal.base.text.LoginSource;
import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import io.github.jedisfailover.internal.monitor.core.message.Target;
import io.github.jedisfailover.internal.monitor.core.settings.Departures;
import io.github.jedisfailover.internal.monitor.core.settings.MasterOption;
import io.github.jedisfailover.internal.monitor.core.settings.MasterSettings;
import io.github.jedisfailover.internal.monitor.election.message.Author;
import io.github.jedisfailover.internal.monitor.election.message.ElectionAction;
import io.github.jedisfailover.internal.monitor.election.message.ElectionInput;
import io.github.jedisfailover.internal.monitor.election.register.ElectionChannels;
import io.github.jedisfailover.internal.monitor.election.register.NodeReport;
import io.github.jedisfailover.internal.monitor.election.register.Register;
import io.github.jedisfailover.internal.monitor.wire.InfoParser;
import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.NodeView;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Plays two failovers against three imaginary nodes, because loading their code would otherwise
 * delay the first real one. The first leader sees its master crash. The second is elected after the
 * next master has crashed, which takes other branches.
 */
@NullMarked
public final class ElectionWarmUp {
  private static final String GROUP = "rehearsal";
  private static final List<NodeAddress> NODES =
      IntStream.of(1, 2, 3).mapToObj(i -> new NodeAddress("10.0.0." + i, 6_379)).toList();
  private static final long TERM_MILLIS = 600;

  /** After this time, a leader that has replaced the master only repeats its checks. */
  private static final long AFTERMATH_MILLIS = 50;

  private final Map<NodeAddress, String> registers = new HashMap<>();
  private final Map<NodeAddress, NodeAddress> upstreams = new HashMap<>();
  private final Map<Long, NodeAddress> links = new HashMap<>();
  private final Deque<ElectionInput> inputs = new ArrayDeque<>();
  private @Nullable NodeAddress crashed;
  private @Nullable NodeAddress announced;
  private String heartbeat = "";
  private int promotions;
  private long now;

  private ElectionWarmUp() {
    NODES.subList(1, NODES.size()).forEach(replica -> upstreams.put(replica, NODES.get(0)));
  }

  /** Returns whether both leaders have replaced their master. */
  public static boolean play(int copies) {
    return new ElectionWarmUp().replacesTwoMasters(copies);
  }

  private boolean replacesTwoMasters(int copies) {
    Participant first = start(copies);
    run(first);
    crashMaster();
    run(first);
    boolean replaced = isMasterReplaced();
    upstreams.put(NODES.get(0), Objects.requireNonNull(announced));
    crashed = null;
    run(first); // The former master rejoins.
    crashMaster();
    run(start(copies));
    return replaced && isMasterReplaced();
  }

  private boolean isMasterReplaced() {
    return crashed != null && announced != null && !crashed.equals(announced);
  }

  private void crashMaster() {
    NodeAddress master = Objects.requireNonNull(announced);
    crashed = master;
    inputs.add(new ElectionInput.SubscriptionLost(master, true));
    inputs.add(new ElectionInput.Hint(master));
    links.forEach(
        (link, node) -> {
          if (node.equals(master)) {
            inputs.add(new ElectionInput.LinkLost(link, "closed", CoreInput.LinkDown.Sign.CLOSED));
          }
        });
  }

  private Participant start(int copies) {
    Participant participant =
        new Participant(
            new MasterSettings(GROUP, 1).with(MasterOption.COPIES, copies),
            true,
            Departures.ALL,
            () -> now,
            Author.NONE,
            LoginSource.APPLICATION);
    inputs.clear();
    inputs.add(new ElectionInput.Nodes(new CoreInput.Seeds(GROUP, NODES, Map.of()), Map.of()));
    NODES.forEach(node -> inputs.add(new ElectionInput.Subscribed(node, "")));
    inputs.add(new ElectionInput.Message(NODES.get(0), ElectionChannels.HEARTBEAT, heartbeat));
    return participant;
  }

  private void run(Participant participant) {
    long end = now + TERM_MILLIS;
    while (now < end) {
      if (inputs.isEmpty()) {
        now = Math.max(now + 1, participant.wakeAt());
        inputs.add(new ElectionInput.Tick());
      }
      while (inputs.size() > 1) {
        participant.read(inputs.remove(), now);
      }
      participant.step(inputs.remove(), now).forEach(this::carryOut);
      if (isMasterReplaced()) {
        end = Math.min(end, now + AFTERMATH_MILLIS);
      }
    }
  }

  private void carryOut(ElectionAction action) {
    if (action instanceof ElectionAction.Connect connect) {
      links.put(connect.link(), connect.node());
      if (connect.node().equals(crashed)) {
        inputs.add(
            new ElectionInput.LinkLost(connect.link(), "refused", CoreInput.LinkDown.Sign.REFUSED));
      }
    } else if (action instanceof ElectionAction.Send send) {
      NodeAddress node = Objects.requireNonNull(links.get(send.link()));
      inputs.add(
          new ElectionInput.Replies(
              send.link(), send.commands().stream().map(words -> reply(node, words)).toList()));
    } else if (action instanceof ElectionAction.Execute execute) {
      execute(
          execute.action(), input -> inputs.add(new ElectionInput.FromNode(execute.link(), input)));
    } else if (action instanceof ElectionAction.Tell tell
        && tell.action() instanceof CoreAction.PublishTopology topology) {
      announced = topology.snapshot().master().map(NodeView::address).orElse(null);
    }
  }

  private Object reply(NodeAddress node, List<String> words) {
    if (words.equals(NodeReport.INFO)) {
      return info(node);
    } else if (words.equals(NodeReport.READ)) {
      return List.of(Register.SETTING, registers.getOrDefault(node, ""));
    } else if (words.contains(Register.SETTING)) {
      registers.put(node, words.get(words.size() - 1));
    } else if (words.get(0).equals("PUBLISH")) {
      heartbeat = words.get(2);
    }
    return words.equals(List.of("CLIENT", "ID")) ? 1L : "";
  }

  private void execute(CoreAction.ToLink action, Consumer<CoreInput.FromLink> core) {
    Target.Redis target = (Target.Redis) action.target();
    if (action instanceof CoreAction.Ping) {
      core.accept(new CoreInput.Pong(target, "PONG"));
      return;
    } else if (action instanceof CoreAction.MakeMaster) {
      upstreams.remove(target.address());
      promotions++;
    } else if (action instanceof CoreAction.MakeReplicaOf command) {
      upstreams.put(target.address(), command.master());
    } else if (action instanceof CoreAction.Detach) {
      upstreams.put(target.address(), CoreAction.Detach.NOBODY);
      core.accept(new CoreInput.Detached(target, InfoParser.parse(info(target.address()))));
    }
    long number = action instanceof CoreAction.AskInfo ask ? ask.number() : 0;
    core.accept(new CoreInput.InfoRead(target, InfoParser.parse(info(target.address())), number));
  }

  private String info(NodeAddress node) {
    NodeAddress upstream = upstreams.get(node);
    List<String> lines =
        new ArrayList<>(List.of("run_id:" + String.valueOf(NODES.indexOf(node)).repeat(40)));
    if (upstream == null) {
      lines.addAll(List.of("role:master", "uptime_in_seconds:10"));
      for (int i = 0; i < NODES.size(); i++) {
        if (node.equals(upstreams.get(NODES.get(i)))) {
          lines.add(
              "slave" + i + ":ip=" + NODES.get(i).host() + ",port=6379,state=online,offset=9");
        }
      }
    } else {
      boolean linked = NODES.contains(upstream) && !upstream.equals(crashed);
      lines.addAll(
          List.of(
              "role:slave",
              "master_host:" + upstream.host(),
              "master_port:" + upstream.port(),
              "master_link_status:" + (linked ? "up" : "down"),
              "slave_repl_offset:9"));
    }
    lines.addAll(
        List.of(
            "master_replid:" + String.valueOf(promotions + 1).repeat(40),
            "master_replid2:" + String.valueOf(promotions).repeat(40),
            "master_repl_offset:9",
            "second_repl_offset:10",
            "# Keyspace",
            "db0:keys=1"));
    return String.join("\r\n", lines);
  }
}
