package io.github.jedisfailover.internal.client.routing.retry;

import io.github.jedisfailover.internal.base.text.ServerError;
import io.github.jedisfailover.internal.client.routing.CommandNames;
import io.github.jedisfailover.internal.client.routing.CommandTraits;
import io.github.jedisfailover.internal.client.routing.CommandTraits.Trait;
import java.nio.charset.StandardCharsets;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.args.Rawable;

/**
 * Decides from a reply whether its command may have run. Every way to write uses this decision.
 *
 * <p>A script can return any error after it has written. Only a whole sentence of the server counts
 * for it, and only if the script does not contain that sentence.
 */
@NullMarked
public enum ReplyEffect {
  /** The reply is the command's result, which may be an error. */
  ANSWERED,
  /** The server did not run the command, and a retry would not help. */
  REJECTED,
  /** The command had no effect because of the node's present state, so it can be retried. */
  REFUSED,
  /** The command had no effect because the node is a replica, so it can be retried. */
  DEMOTED,
  /** The node's state ended the command, perhaps after a part of it had taken effect. */
  REFUSED_MIDWAY,
  /** A replica refused the first write of a script, which may have published before. */
  DEMOTED_MIDWAY;

  /** The server sends these errors before it runs a command. */
  private static final Set<ServerError> REFUSALS =
      EnumSet.of(
          ServerError.READONLY,
          ServerError.LOADING,
          ServerError.BUSY,
          ServerError.MASTERDOWN,
          ServerError.NOREPLICAS,
          ServerError.FORCE_UNBLOCKED,
          ServerError.CLUSTERDOWN);

  private static final Set<ServerError> REJECTIONS =
      EnumSet.of(ServerError.OOM, ServerError.NOPERM, ServerError.MISCONF, ServerError.EXECABORT);

  /** These commands concern earlier writes at this master, so no other node can answer them. */
  private static final Set<String> BOUND_TO_MASTER = Set.of("EXEC", "WAIT", "WAITAOF");

  /** A node that refuses one write of a script refuses all, so none has preceded these errors. */
  private static final List<String> AT_FIRST_WRITE =
      List.of(ServerError.WRITE_AT_REPLICA, ServerError.MISSING_REPLICAS);

  private static final List<String> BEFORE_SCRIPT =
      List.of(
          ServerError.SCRIPT_AT_REPLICA,
          "LOADING Redis is loading the dataset",
          "LOADING Valkey is loading the dataset",
          "BUSY Redis is busy running",
          "BUSY Valkey is busy running",
          "MASTERDOWN Link with MASTER is down");

  private static final String UNKNOWN_SCRIPT = "NOSCRIPT No matching script";

  /** Redis 6.2 puts these words before the error of a command in a script. */
  private static final String IN_SCRIPT = "ERR Error running script";

  private static final String EXEC_ABORTED = "EXECABORT Transaction discarded because of: ";

  /**
   * Judges a reply.
   *
   * @param error the text of the error; null for any other reply
   * @param command the command, with its script's text if that is known
   */
  public static ReplyEffect of(@Nullable String error, CommandArguments command) {
    if (error == null) {
      return ANSWERED;
    }
    if (CommandTraits.has(command, Trait.SCRIPT) || error.startsWith(IN_SCRIPT)) {
      return ofScript(error, command);
    }
    if (isRefusal(error)) {
      return refusal(error, BOUND_TO_MASTER.contains(CommandNames.name(command)));
    }
    return REJECTIONS.contains(ServerError.of(error)) ? REJECTED : ANSWERED;
  }

  private static ReplyEffect ofScript(String error, CommandArguments script) {
    if (AT_FIRST_WRITE.stream().anyMatch(sentence -> isFromServer(sentence, error, script))) {
      return refusal(error, EarlyMessages.arePossibleIn(script));
    }
    if (BEFORE_SCRIPT.stream().anyMatch(sentence -> isFromServer(sentence, error, script))) {
      return refusal(error, false);
    }
    return error.startsWith(UNKNOWN_SCRIPT) && !quotes(script, UNKNOWN_SCRIPT)
        ? REJECTED
        : ANSWERED;
  }

  private static ReplyEffect refusal(String error, boolean midway) {
    if (ServerError.mentionsDemotion(error)) {
      return midway ? DEMOTED_MIDWAY : DEMOTED;
    }
    return midway ? REFUSED_MIDWAY : REFUSED;
  }

  private static boolean isFromServer(String sentence, String error, CommandArguments script) {
    return (error.startsWith(sentence)
            || error.startsWith(IN_SCRIPT) && error.contains("-" + sentence))
        && !quotes(script, sentence);
  }

  private static boolean quotes(CommandArguments script, String sentence) {
    String ending = sentence.substring(sentence.lastIndexOf('\'') + 1); // Lua may escape a quote.
    for (Rawable argument : script) {
      if (new String(argument.getRaw(), StandardCharsets.ISO_8859_1).contains(ending)) {
        return true;
      }
    }
    return false;
  }

  /** Returns whether the node's state has caused an error that cannot come from a script. */
  public static boolean isRefusal(@Nullable String error) {
    return REFUSALS.contains(ServerError.of(error));
  }

  /**
   * Returns whether a replica has rejected {@code WAIT} or {@code WAITAOF}. The next master can
   * answer instead only if it also gets all the writes that the command waits for.
   */
  public static boolean isWaitAtReplica(@Nullable String error) {
    ServerError kind = ServerError.of(error);
    return kind == ServerError.WAIT_AT_REPLICA || kind == ServerError.WAITAOF_AT_REPLICA;
  }

  /** Returns whether the node's state has made it discard a whole transaction at {@code EXEC}. */
  public static boolean isRefusedTransaction(@Nullable String error) {
    return error != null
        && error.startsWith(EXEC_ABORTED)
        && isRefusal(error.substring(EXEC_ABORTED.length()));
  }

  /**
   * Returns the effect if the node is known to have been a replica. A script changes no data there,
   * whatever it returns, but it can publish.
   */
  public ReplyEffect atReplica(CommandArguments command) {
    return !isDemotion() && EarlyMessages.isScriptWithoutMessages(command) ? REFUSED : this;
  }

  /** Returns whether the command, or a part of it, may have taken effect. */
  public boolean mayHaveRun() {
    return this == ANSWERED || isMidway();
  }

  /** Returns whether the command had no effect, and another attempt can succeed. */
  public boolean allowsRetry() {
    return this == REFUSED || this == DEMOTED;
  }

  /** Returns whether the command has no result, although a part of it may have taken effect. */
  public boolean isMidway() {
    return this == REFUSED_MIDWAY || this == DEMOTED_MIDWAY;
  }

  /** Returns whether the node refused a write because it is a replica. */
  public boolean isDemotion() {
    return this == DEMOTED || this == DEMOTED_MIDWAY;
  }
}
