package io.github.jedisfailover.internal.base.text;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The kind of an error reply of Redis or Sentinel, parsed from the words that it begins with. Jedis
 * has no exception types for most of them. The callers decide what an error means for them.
 *
 * <p>Only whole words match, so {@code BUSYGROUP} is not {@link #BUSY}. A script can return any
 * error text after it has written, so the kind alone does not prove that a script had no effect.
 */
@NullMarked
public enum ServerError {
  /** The connection has not authenticated. */
  NOAUTH("NOAUTH"),
  /** The user or the password is wrong. */
  WRONGPASS("WRONGPASS"),
  /** The user lacks an ACL permission. */
  NOPERM("NOPERM"),
  /** The user lacks an ACL permission for a command that a script calls. */
  SCRIPT_NOPERM("ERR ACL failure in script:"),
  /** The same, in the words of Redis before 7.2. */
  SCRIPT_NOPERM_BEFORE_7_2("ERR The user executing the script"),
  /** A replica rejected a write. */
  READONLY("READONLY"),
  /** A replica rejected {@code WAIT}. */
  WAIT_AT_REPLICA("ERR WAIT cannot be used with replica"),
  /** A replica rejected {@code WAITAOF}. */
  WAITAOF_AT_REPLICA("ERR WAITAOF cannot be used with replica"),
  /** The server is loading its dataset. */
  LOADING("LOADING"),
  /** The server is running a slow script, function or module command. */
  BUSY("BUSY"),
  /** A replica has lost its master and does not serve stale data. */
  MASTERDOWN("MASTERDOWN"),
  /** The master has fewer replicas than {@code min-replicas-to-write}. */
  NOREPLICAS("NOREPLICAS"),
  /** The node belongs to a Redis Cluster that is down. */
  CLUSTERDOWN("CLUSTERDOWN"),
  /** The server has reached {@code maxmemory}. */
  OOM("OOM"),
  /** The server rejects writes because it cannot save to disk. */
  MISCONF("MISCONF"),
  /** The server discarded a transaction. */
  EXECABORT("EXECABORT"),
  /** A change of role ended a blocking command. {@code CLIENT UNBLOCK} has another text. */
  FORCE_UNBLOCKED("UNBLOCKED force"),
  /** The server does not have the command, or it was renamed. */
  UNKNOWN_COMMAND("ERR unknown command"),
  /** A monitor is busy with a failover, or is not ready for one yet. */
  INPROG("INPROG"),
  /** Too few monitors are reachable for a failover. */
  NOQUORUM("NOQUORUM"),
  /** Any other text, or none. */
  OTHER("");

  /** A replica refuses a command, or the first write of a script, with this sentence. */
  public static final String WRITE_AT_REPLICA = "READONLY You can't write against a read only ";

  /** A replica refuses to start a script or function that declares writes with this sentence. */
  public static final String SCRIPT_AT_REPLICA =
      "READONLY Can not run script with write flag on readonly replica";

  /** A master refuses a command, or the first write of a script, with this sentence. */
  public static final String MISSING_REPLICAS = "NOREPLICAS Not enough good replicas to write";

  private static final ServerError[] ALL = values();

  private final String words;

  ServerError(String words) {
    this.words = words;
  }

  /** Parses the text of a reply, without the leading {@code -} of RESP. */
  public static ServerError of(@Nullable String reply) {
    if (reply != null) {
      for (ServerError error : ALL) {
        if (error.begins(reply)) {
          return error;
        }
      }
    }
    return OTHER;
  }

  /** Parses the message of an exception. Its causes are not examined. */
  public static ServerError of(Throwable failure) {
    return of(failure.getMessage());
  }

  /**
   * Returns whether the text contains a sentence with which a replica refuses a write. {@code EXEC}
   * and the scripts of Redis 6.2 put other words in front of it.
   */
  public static boolean mentionsDemotion(@Nullable String reply) {
    return reply != null && (reply.contains(WRITE_AT_REPLICA) || reply.contains(SCRIPT_AT_REPLICA));
  }

  /** Returns whether the text contains {@link #MISSING_REPLICAS}, possibly after other words. */
  public static boolean mentionsMissingReplicas(@Nullable String reply) {
    return reply != null && reply.contains(MISSING_REPLICAS);
  }

  private boolean begins(String reply) {
    return reply.startsWith(words)
        && (reply.length() == words.length() || reply.charAt(words.length()) == ' ');
  }
}
