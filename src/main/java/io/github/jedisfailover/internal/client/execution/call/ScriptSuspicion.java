package io.github.jedisfailover.internal.client.execution.call;

import io.github.jedisfailover.internal.base.jedis.SpringCalls;
import io.github.jedisfailover.internal.client.execution.failure.SilenceEnds;
import io.github.jedisfailover.internal.client.routing.retry.Silence;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.exceptions.JedisNoScriptException;

/**
 * Tracks whether a call's script may have hung a master. Such a call must not reach another master,
 * and it remains suspect. Not thread-safe.
 */
@NullMarked
final class ScriptSuspicion {
  private final CallContext context;
  private @Nullable Silence silence; // It belongs to the last attempt without a reply.
  private boolean mayLoop;
  private boolean suspect;

  ScriptSuspicion(CallContext context) {
    this.context = context;
  }

  /** Continues the call that has sent only the script's digest. */
  void continues(ScriptSuspicion earlier) {
    silence = earlier.silence;
  }

  void unanswered(
      Stream<CommandArguments> commands, long heardAt, long sentAt, RuntimeException failure) {
    silence = new Silence(heardAt, sentAt, context.clock().nanos(), SilenceEnds.of(failure));
    mayLoop = commands.anyMatch(context.scripts()::mayLoop);
  }

  /** Examines the command again, because the client may have learnt the script's text. */
  boolean arises(CommandArguments command) {
    mayLoop = silence != null && context.scripts().mayLoop(command);
    return arises();
  }

  /**
   * The answer can become true later, because the silence continues after a timeout, and the
   * group's {@code downAfter} can change.
   */
  boolean arises() {
    suspect |= mayLoop && wasSilentForLong();
    return suspect;
  }

  /**
   * Lets Spring send the text of a script that was silent for long, so that the text can be
   * examined. The next master would run the digest if another caller has sent it that text.
   */
  void requestText(CommandArguments lostCommand) {
    if (wasSilentForLong()
        && lostCommand.getCommand() == Command.EVALSHA
        && SpringCalls.isTemplateScript()) {
      throw new JedisNoScriptException("NOSCRIPT No matching script. Please use EVAL.");
    }
  }

  /** Returns the end of the message for an unknown outcome, which is empty for most calls. */
  String remark() {
    return suspect ? ". It was not retried, because its script may have hung the master" : "";
  }

  private boolean wasSilentForLong() {
    return silence != null
        && silence.isLong(context.clock().nanos(), context.downAfterMillis().get());
  }
}
