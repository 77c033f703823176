package io.github.jedisfailover.internal.monitor.election.follower;

import io.github.jedisfailover.internal.base.text.ServerError;
import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import io.github.jedisfailover.internal.monitor.core.message.Target;
import io.github.jedisfailover.internal.monitor.election.context.Context;
import io.github.jedisfailover.internal.monitor.election.context.NodeChannel;
import io.github.jedisfailover.internal.monitor.election.context.ScriptWatch;
import io.github.jedisfailover.internal.monitor.election.message.ElectionAction;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/**
 * Kills a script that has blocked a node for {@code downAfter} while no leader watches it. A
 * blocked node cannot vote, so scripts can prevent the election of the leader that would kill them.
 * A kill changes neither data nor roles, and needs no majority.
 *
 * <p>All clients apply this rule. Each sends its kill only in the step that has read a {@code BUSY}
 * reply, because another client may have ended the script since an earlier one.
 */
@NullMarked
public final class LeaderlessKills {
  private final Context context;
  private final Map<NodeAddress, Kill> kills = new TreeMap<>();

  private enum Outcome {
    PENDING,
    LOST,
    ACCEPTED,
    REFUSED
  }

  /** The attempts to end one script. */
  private static final class Kill {
    final ScriptWatch.Busy cause;
    final Target.Redis target;
    Outcome outcome = Outcome.PENDING;
    long sentAt;
    boolean refusalLogged;

    Kill(ScriptWatch.Busy cause, Target.Redis target) {
      this.cause = cause;
      this.target = target;
    }
  }

  public LeaderlessKills(Context context) {
    this.context = context;
  }

  /**
   * Must be called in each step.
   *
   * @param responsible whether this participant may lead, and knows of no monitor that watches the
   *     route
   */
  public void advance(Predicate<NodeAddress> responsible) {
    List<ScriptWatch.Busy> replies = context.scripts().takeFresh();
    kills.values().removeIf(kill -> !context.scripts().continues(kill.cause));
    for (ScriptWatch.Busy busy : replies) {
      if (isDue(busy) && responsible.test(busy.route())) {
        send(busy);
      }
    }
  }

  /** A {@code BUSY} reply after a kill may come from the next script, which gets its own time. */
  private boolean isDue(ScriptWatch.Busy busy) {
    Kill last = kills.get(busy.route());
    long since = last == null || last.outcome == Outcome.LOST ? busy.since() : last.sentAt;
    return context.now() - since >= context.settings().downAfterMillis();
  }

  private void send(ScriptWatch.Busy busy) {
    Kill last = kills.get(busy.route());
    Kill kill = last == null || last.outcome == Outcome.ACCEPTED ? begin(busy) : last;
    // A node that has reached maxclients can only be told over a connection that exists.
    Optional<NodeChannel> idle =
        context.channel(busy.link()).filter(channel -> channel.outstanding() == 0);
    if (kill.outcome == Outcome.LOST && idle.isPresent()) {
      idle.get()
          .send(
              List.of(List.of(command(busy), "KILL")),
              replies ->
                  answered(
                      kill, replies.get(0) instanceof String ok ? ok : NodeChannel.error(replies)));
    } else {
      context.emit(
          new ElectionAction.KillScript(
              new CoreAction.KillScript(kill.target, busy.function()), busy.route()));
    }
    kill.outcome = Outcome.PENDING;
    kill.sentAt = context.now();
  }

  private Kill begin(ScriptWatch.Busy busy) {
    NodeAddress node = context.addressOf(busy.route());
    Kill kill = new Kill(busy, new Target.Redis(context.settings().name(), node));
    kills.put(busy.route(), kill);
    context.log(
        CoreAction.Level.WARNING,
        "A script has blocked %s for downAfter, and no leader watches that node. Sending %s KILL, which ends it unless it has written"
            .formatted(node, command(busy)));
    return kill;
  }

  /** Ignores the result of a leader's kill. */
  public void answered(CoreInput.KillAnswered result) {
    for (Kill kill : kills.values()) {
      if (kill.target.equals(result.target()) && kill.outcome == Outcome.PENDING) {
        answered(kill, result.reply());
      }
    }
  }

  private void answered(Kill kill, String reply) {
    if (reply.isEmpty()) {
      kill.outcome = Outcome.LOST;
    } else if ("OK".equals(reply) || reply.startsWith("NOTBUSY")) {
      kill.outcome = Outcome.ACCEPTED;
    } else {
      kill.outcome = Outcome.REFUSED;
      if (!kill.refusalLogged) {
        kill.refusalLogged = true;
        context.log(
            CoreAction.Level.WARNING,
            "Cannot kill the script on %s (%s). %s"
                .formatted(kill.target.address(), reply, remedy(kill, reply)));
      }
    }
  }

  private static String remedy(Kill kill, String reply) {
    return ServerError.of(reply) == ServerError.NOPERM
        ? "Grant +%s|kill to the monitor's user on every node"
            .formatted(command(kill.cause).toLowerCase(Locale.ROOT))
        : "If it does not end, stop that node with SHUTDOWN NOSAVE, and start it again. It loses the writes that are neither saved nor replicated";
  }

  private static String command(ScriptWatch.Busy busy) {
    return busy.function() ? "FUNCTION" : "SCRIPT";
  }
}
