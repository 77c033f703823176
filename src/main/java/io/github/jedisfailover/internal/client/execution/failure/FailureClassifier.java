package io.github.jedisfailover.internal.client.execution.failure;

import io.github.jedisfailover.exceptions.CursorLostException;
import io.github.jedisfailover.exceptions.NotAppliedException;
import io.github.jedisfailover.exceptions.OutcomeUnknownException;
import io.github.jedisfailover.internal.base.connection.CallerInterrupt;
import io.github.jedisfailover.internal.base.connection.Dialer;
import io.github.jedisfailover.internal.base.text.ServerError;
import io.github.jedisfailover.internal.client.pool.connection.LeaseFailedException;
import io.github.jedisfailover.internal.client.pool.connection.UnreadRequestException;
import io.github.jedisfailover.internal.client.routing.CommandNames;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.args.Rawable;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisDataException;

/** Tells what a failure means for a repeat. */
public final class FailureClassifier {
  /**
   * The server says them before it runs a command. Other words after UNBLOCKED are those of {@code
   * CLIENT UNBLOCK}, which the caller is meant to hear.
   */
  private static final Set<ServerError> REFUSALS =
      EnumSet.of(
          ServerError.READONLY,
          ServerError.LOADING,
          ServerError.BUSY,
          ServerError.MASTERDOWN,
          ServerError.NOREPLICAS,
          ServerError.FORCE_UNBLOCKED,
          ServerError.CLUSTERDOWN);

  private static final Set<ServerError> NO_TIME = EnumSet.of(ServerError.LOADING, ServerError.BUSY);

  /**
   * The same words may come out of the middle of these, as a script's own reply or the error of one
   * of its calls, after other calls took effect.
   */
  private static final Set<String> SCRIPTS =
      Set.of("EVAL", "EVALSHA", "FCALL", "EVAL_RO", "EVALSHA_RO", "FCALL_RO");

  /** The same of a transaction; the others ask about writes to this very master. */
  private static final Set<String> WAITS = Set.of("EXEC", "WAIT", "WAITAOF");

  /**
   * The server's own sentences, before it runs a script or at the script's first write. A node that
   * refuses one write refuses all, so none came before. Redis 6.2 puts other words in front.
   */
  private static final List<String> SCRIPT_REFUSALS =
      List.of(
          "READONLY You can't write against a read only ",
          "READONLY Can not run script with write flag on readonly replica",
          "NOREPLICAS Not enough good replicas to write",
          "LOADING Redis is loading the dataset",
          "LOADING Valkey is loading the dataset",
          "BUSY Redis is busy running",
          "BUSY Valkey is busy running",
          "MASTERDOWN Link with MASTER is down");

  /** The server sends these errors instead of running a command. A retry would not help. */
  private static final Set<ServerError> REJECTIONS =
      EnumSet.of(ServerError.OOM, ServerError.NOPERM, ServerError.MISCONF, ServerError.EXECABORT);

  private static final String UNKNOWN_SCRIPT = "NOSCRIPT No matching script";

  private static final Set<ServerError> DENIALS =
      EnumSet.of(
          ServerError.NOPERM, ServerError.SCRIPT_NOPERM, ServerError.SCRIPT_NOPERM_BEFORE_7_2);

  private static final String OF_A_SCRIPT = "ERR Error running script";

  private FailureClassifier() {}

  public static Failure classify(Throwable failure, CommandArguments command) {
    if (failure instanceof CallDeadlineException) {
      return classify(failure.getCause(), command);
    }
    if (failure instanceof LeaseFailedException || failure instanceof UnreadRequestException) {
      // From the pool, or from a connection that was cut between borrow and use: it refuses to
      // open a second socket before the request is complete. Or it was sent, and never read.
      return Failure.NOT_SENT;
    }
    if (failure instanceof JedisDataException) {
      String name = command == null ? "" : CommandNames.name(command);
      if (SCRIPTS.contains(name)) {
        return classifyScriptError(failure.getMessage(), command);
      }
      if (!isRefusal(failure.getMessage())) {
        return Failure.FATAL;
      }
      return WAITS.contains(name) ? Failure.UNKNOWN : Failure.REFUSED;
    }
    if (isSettled(failure)) {
      return Failure.FATAL;
    }
    return failure instanceof JedisConnectionException ? Failure.UNKNOWN : Failure.FATAL;
  }

  private static Failure classifyScriptError(String message, CommandArguments script) {
    if (!isScriptRefusal(message, script)) {
      return Failure.FATAL;
    }
    boolean atFirstWrite = message.contains("READONLY You") || message.contains("NOREPLICAS ");
    return atFirstWrite && EarlyMessages.arePossibleIn(script) ? Failure.UNKNOWN : Failure.REFUSED;
  }

  private static boolean isScriptRefusal(String message, CommandArguments script) {
    return message != null
        && SCRIPT_REFUSALS.stream()
            .filter(
                s ->
                    message.startsWith(s)
                        || message.startsWith(OF_A_SCRIPT) && message.contains("-" + s))
            .anyMatch(sentence -> !quotes(script, sentence));
  }

  /** A script that has the server's sentence in its text or arguments may have returned it. */
  private static boolean quotes(CommandArguments script, String sentence) {
    String ending = sentence.substring(sentence.lastIndexOf('\'') + 1); // Lua may escape a quote.
    for (Rawable argument : script) {
      if (new String(argument.getRaw(), StandardCharsets.ISO_8859_1).contains(ending)) {
        return true;
      }
    }
    return false;
  }

  /** Whether the error proves that the server did not run the command. */
  public static boolean wasRejected(JedisDataException error, CommandArguments command) {
    boolean script = SCRIPTS.contains(CommandNames.name(command));
    return classify(error, command) == Failure.REFUSED
        || (script ? isUnknownScript(error, command) : REJECTIONS.contains(ServerError.of(error)));
  }

  /** Whether the node does not know the script. A script can return this error too. */
  public static boolean isUnknownScript(JedisDataException error, CommandArguments script) {
    return String.valueOf(error.getMessage()).startsWith(UNKNOWN_SCRIPT)
        && !quotes(script, UNKNOWN_SCRIPT);
  }

  /**
   * Whether the node refused a write because it is a replica. Only the server's whole sentence
   * counts, because the error may be that of any script in a pipeline.
   */
  public static boolean isDemotion(JedisDataException error, CommandArguments command) {
    return String.valueOf(error.getMessage()).contains("READONLY ")
        && isScriptRefusal(error.getMessage(), command);
  }

  /** Whether the user lacks a permission at this node. */
  public static boolean isDenial(Object reply) {
    return reply instanceof JedisDataException error && DENIALS.contains(ServerError.of(error));
  }

  /** Whether the error says only that the node takes no writes at present. */
  public static boolean isOutOfSpace(JedisDataException error) {
    ServerError kind = ServerError.of(error);
    return kind == ServerError.OOM || kind == ServerError.MISCONF;
  }

  public static NodeFault trouble(RuntimeException failure) {
    if (failure instanceof LeaseFailedException lease
        && lease.reason() == LeaseFailedException.Reason.EXHAUSTED) {
      return NodeFault.FULL;
    }
    if (failure instanceof LeaseFailedException lease
        && lease.reason() == LeaseFailedException.Reason.LATE) {
      return NodeFault.OWN;
    }
    if (failure instanceof JedisDataException) {
      if (NO_TIME.contains(ServerError.of(failure))) {
        return NodeFault.SLOW;
      }
      return isRefusal(failure.getMessage()) ? NodeFault.GONE : NodeFault.OWN;
    }
    if (!(failure instanceof JedisConnectionException)
        || isSettled(failure)
        || failure instanceof CallDeadlineException
        || CallerInterrupt.caused(failure)) {
      return NodeFault.OWN;
    }
    return isLate(failure) ? NodeFault.SLOW : NodeFault.GONE;
  }

  /** One of ours, which says all there is to say. */
  private static boolean isSettled(Throwable failure) {
    return failure instanceof CursorLostException
        || failure instanceof NotAppliedException
        || failure instanceof OutcomeUnknownException;
  }

  /** Its system answers, and the server itself does not, be it to a command or to the login. */
  private static boolean isLate(Throwable failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof SocketTimeoutException) {
        return !String.valueOf(cause.getMessage()).toLowerCase(Locale.ROOT).startsWith("connect");
      }
    }
    return false;
  }

  /** Nobody listens there; a server that is alive and overloaded keeps newcomers waiting. */
  public static boolean isRefusedConnection(Throwable failure) {
    return Dialer.hasCause(failure, ConnectException.class::isInstance);
  }

  /** Whether connecting, writing or reading has timed out. */
  public static boolean isTimeout(Throwable failure) {
    return Dialer.hasCause(failure, SocketTimeoutException.class::isInstance);
  }

  public static boolean isRefusal(String message) {
    return REFUSALS.contains(ServerError.of(message));
  }
}
