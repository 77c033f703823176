package io.github.jedisfailover.internal.monitor.election.sim;

import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import io.github.jedisfailover.internal.monitor.core.message.Target;
import io.github.jedisfailover.internal.monitor.election.context.KeyspaceEventsWarning;
import io.github.jedisfailover.internal.monitor.election.message.ElectionAction;
import io.github.jedisfailover.internal.monitor.election.message.ElectionInput;
import io.github.jedisfailover.internal.monitor.election.register.Register;
import io.github.jedisfailover.internal.monitor.link.ElectionQueue;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Does the work of {@code ElectionLink} and {@code NodeDialogue}: executes one action at a time,
 * with the same round trips. The node runs each command of a pipeline separately.
 */
final class SimLink {
  private static final List<String> REWRITE = List.of("CONFIG", "REWRITE");

  final SimConnection connection;

  private final ElectionWorld world;
  private final SimClient client;
  private final SimNode node;
  private final long link;
  private final Map<ElectionAction, Long> terms = new IdentityHashMap<>();
  private final Set<Target> targets = new LinkedHashSet<>();
  private ElectionQueue queue = new ElectionQueue();
  private boolean busy = true;
  private long term;

  SimLink(ElectionWorld world, SimClient client, NodeAddress address, long link) {
    this.world = world;
    this.client = client;

    this.link = link;
    connection =
        new SimConnection(
            world,
            client,
            address,
            sign -> client.feed(new ElectionInput.LinkLost(link, "it is " + sign, sign)));
    node = connection.node;
    connection.open(this::next);
  }

  /** A command of the core replaces an earlier one of its kind. */
  void offer(ElectionAction action, long leaderTerm) {
    queue.add(action);
    terms.put(action, leaderTerm);
    if (!busy) {
      busy = true;
      client.after(0, this::next);
    }
  }

  void close() {
    queue = new ElectionQueue();
    connection.closeAtClient(true);
  }

  private void next() {
    busy = !queue.isEmpty() && client.connections.contains(connection);
    if (busy) {
      ElectionAction first = queue.remove();
      term = terms.remove(first);
      if (first instanceof ElectionAction.Send send) {
        send(send.commands());
      } else {
        execute(((ElectionAction.Execute) first).action());
      }
    }
  }

  private void send(List<List<String>> commands) {
    List<Object> replies = new ArrayList<>();
    long delay = world.delay();
    for (List<String> words : commands) {
      // No decision uses that reply, so it needs no interleavings of its own.
      delay += words.equals(KeyspaceEventsWarning.READ) ? 0 : world.gap();
      connection.request(
          delay,
          () -> words.get(0).equals("PUBLISH") ? node.writesPausedUntil : 0,
          () -> {
            if (words.equals(REWRITE)
                && !replies.isEmpty()
                && world.crashesBeforeRewrite.test(node)) {
              world.count(Tally.CRASHES_BEFORE_REWRITE, 1);
              return;
            }
            replies.add(world.commands.run(connection, words));
            if (replies.size() == commands.size()) {
              node.afterRewrite(() -> answer(commands, replies));
            }
          });
    }
    for (List<String> words : commands) {
      if (words.size() > 2 && !words.get(1).equals("GET")) {
        world.trap.sent(connection, words.get(0).equals("PUBLISH") ? "PUBLISH" : name(words));
      }
    }
  }

  private void answer(List<List<String>> commands, List<Object> replies) {
    if (commands.stream().anyMatch(words -> words.contains(Register.SETTING))) {
      world.records.revealed(node);
    }
    connection.reply(
        () -> {
          for (Object reply : replies) {
            if (!(reply instanceof ElectionInput.ErrorReply error)) {
              world.scripts.received(connection, false);
            } else if (error.message().startsWith("BUSY ")) {
              world.scripts.received(connection, true);
            }
          }
          if (replies.get(0) instanceof ElectionInput.ErrorReply error
              && error.message().startsWith("BUSY ")) {
            reportBusy(error.message());
          }
          finish(new ElectionInput.Replies(link, replies));
        });
  }

  /** Any command that gets {@code BUSY} counts as a ping. */
  private void reportBusy(String reply) {
    world.scripts.received(connection, true);
    targets.forEach(target -> client.feed(fromNode(new CoreInput.Pong(target, reply))));
  }

  /** Like {@link SimConnection#ask}, for a command that a script makes the node reject. */
  private <T> void askUnlessBusy(Supplier<T> command, Consumer<T> then) {
    connection.<Runnable>ask(
        () -> {
          if (node.script != null) {
            String reply = node.script.busyReply();
            return () -> {
              reportBusy(reply);
              client.after(0, this::next);
            };
          }
          T result = command.get();
          return () -> then.accept(result);
        },
        Runnable::run);
  }

  private static String name(List<String> words) {
    return words.get(0) + " " + words.get(1) + " " + words.get(2);
  }

  private void execute(CoreAction.ToLink action) {
    Target.Redis target = (Target.Redis) action.target();
    targets.add(target);
    if (action instanceof CoreAction.KillScript kill) {
      connection.ask(
          () -> node.killScript(kill.function()),
          reply -> finish(fromNode(new CoreInput.KillAnswered(target, reply))));
    } else if (action instanceof CoreAction.Ping) {
      client.feed(fromNode(new CoreInput.PingSent(target)));
      ask(() -> new CoreInput.Pong(target, node.isLoading() ? "LOADING" : "PONG"));
    } else if (action instanceof CoreAction.AskInfo question) {
      ask(() -> new CoreInput.InfoRead(target, node.info(), question.number()));
    } else if (action instanceof CoreAction.AskSavePoints) {
      ask(() -> new CoreInput.SavePointsRead(target, node.data.hasSavePoints()));
    } else if (action instanceof CoreAction.TryOrders) {
      ask(() -> new CoreInput.OrdersTried(target, Map.of()));
    } else {
      long leaderTerm = term;
      askUnlessBusy(() -> obey(action, leaderTerm), taken -> obeyed(action, taken));
      world.trap.sent(connection, action.getClass().getSimpleName());
    }
  }

  private void ask(Supplier<CoreInput.FromLink> question) {
    long leaderTerm = term;
    askUnlessBusy(
        () -> {
          world.fence.look(node, leaderTerm);
          return question.get();
        },
        answer -> {
          if (answer instanceof CoreInput.Pong) {
            world.hangs.answered(client, node);
          }
          if (answer instanceof CoreInput.Pong || answer instanceof CoreInput.InfoRead) {
            world.scripts.received(connection, false);
          }
          finish(fromNode(answer));
        });
  }

  /** Runs at the node. Returns whether it has accepted the order. */
  private boolean obey(CoreAction.ToLink order, long leaderTerm) {
    world.log("%s runs %s of %s", node, order, client);
    world.fence.checkOrder(connection, leaderTerm, order);
    if (node.isLoading()) {
      return false;
    } else if (order instanceof CoreAction.MakeMaster promotion) {
      changeRole(null, false, promotion.dismisses());
    } else if (order instanceof CoreAction.MakeReplicaOf demotion) {
      changeRole(demotion.master(), true, demotion.dismisses());
    } else if (order instanceof CoreAction.Follow follow) {
      changeRole(follow.master(), false, false);
    } else if (order instanceof CoreAction.Detach) {
      changeRole(CoreAction.Detach.NOBODY, false, false);
    } else if (order instanceof CoreAction.StepDown stepDown) {
      changeRole(stepDown.master(), true, false);
    } else if (order instanceof CoreAction.PauseWrites pause) {
      node.writesPausedUntil = Math.max(node.writesPausedUntil, world.clock.now + pause.millis());
      world.hangs.paused(node);
    } else if (order instanceof CoreAction.ResumeWrites) {
      node.writesPausedUntil = 0;
    } else if (order instanceof CoreAction.DismissClients) {
      node.dismissClients(connection);
    } else if (order instanceof CoreAction.DropMasterLink) {
      node.replication.killLink();
    } else if (order instanceof CoreAction.DropReplica drop) {
      world.node(drop.replica()).replication.dropFrom(node);
    } else if (!(order instanceof CoreAction.TakeWrites)) {
      throw new AssertionError("The simulated nodes do not know " + order);
    }
    return true;
  }

  private void changeRole(NodeAddress master, boolean saves, boolean dismisses) {
    world.identities.checkNotForeign(node, client, "changes the role of");
    world.check(
        master == null || !Tunnels.isRoute(master) && !master.equals(node.address),
        "ROUTES: %s tells %s to replicate from %s",
        client,
        node,
        master);
    node.replication.follow(master);
    if (saves) {
      node.rewrite();
    }
    if (dismisses) {
      node.dismissClients(connection);
    }
  }

  /** Runs at the client, and sends the commands that follow an order. */
  private void obeyed(CoreAction.ToLink order, boolean taken) {
    Target.Redis target = (Target.Redis) order.target();
    Runnable readInfo = () -> ask(() -> new CoreInput.InfoRead(target, node.info()));
    long leaderTerm = term;
    if (order instanceof CoreAction.Detach && taken) {
      askUnlessBusy(
          node::info,
          info -> {
            client.feed(fromNode(new CoreInput.Detached(target, info)));
            finish(fromNode(new CoreInput.InfoRead(target, info)));
          });
    } else if (order instanceof CoreAction.StepDown && taken) {
      askUnlessBusy(
          () -> obey(new CoreAction.ResumeWrites(target), leaderTerm), any -> readInfo.run());
    } else if (order instanceof CoreAction.PauseWrites) {
      client.feed(fromNode(new CoreInput.WritesPaused(target, taken ? "" : "LOADING")));
      readInfo.run();
    } else if (order instanceof CoreAction.ResumeWrites
        || order instanceof CoreAction.DismissClients
        || order instanceof CoreAction.DropMasterLink
        || order instanceof CoreAction.DropReplica
        || order instanceof CoreAction.TakeWrites) {
      next();
    } else {
      readInfo.run();
    }
  }

  private ElectionInput fromNode(CoreInput.FromLink input) {
    return new ElectionInput.FromNode(link, input);
  }

  private void finish(ElectionInput result) {
    client.feed(result);
    client.after(0, this::next);
  }
}
