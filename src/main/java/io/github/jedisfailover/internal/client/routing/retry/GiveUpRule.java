package io.github.jedisfailover.internal.client.routing.retry;

import org.jspecify.annotations.NullMarked;

/**
 * Decides whether a call gives up although it has attempts and time left. It does so only if no
 * failover or restart could help it. Pure.
 */
@NullMarked
public final class GiveUpRule {
  private GiveUpRule() {}

  /** What becomes of the call. */
  public enum Verdict {
    CONTINUE,
    /** The call continues, and the topology source checks the master. */
    CHECK_MASTER,
    /** The call throws {@code PoolExhaustedException}. */
    POOL_EXHAUSTED,
    /** The call throws an exception that explains why its credentials were rejected. */
    LOGIN_REJECTED,
    /** The call throws as if it had used up its attempts. */
    UNAVAILABLE
  }

  /**
   * The master's pool, after a call has found no free connection in it.
   *
   * @param responds whether the master is not known to be unresponsive
   * @param empty whether its first connections are still being opened
   */
  public record FullPool(boolean responds, boolean retired, boolean empty) {}

  /**
   * The authentication at a node, after an attempt has failed there.
   *
   * @param rejected whether the failure is a rejection that a retry would meet again
   * @param hasOpenConnection whether a connection is open that has outlived a change of password
   * @param mayBeRecreated whether a tool may only be recreating the user
   */
  public record Login(boolean rejected, boolean hasOpenConnection, boolean mayBeRecreated) {
    public boolean isLockedOut() {
      return rejected && !hasOpenConnection && !mayBeRecreated;
    }
  }

  /**
   * A failover frees the connections of a master that hangs.
   *
   * @param limited whether a view's {@code within} leaves no time to probe the master
   */
  public static Verdict atFullMaster(FullPool pool, boolean limited) {
    if (limited || pool.responds() && !pool.retired()) {
      return pool.empty() ? Verdict.CONTINUE : Verdict.POOL_EXHAUSTED;
    }
    return pool.retired() ? Verdict.CONTINUE : Verdict.CHECK_MASTER;
  }

  public static Verdict atMaster(Login login) {
    return login.isLockedOut() ? Verdict.LOGIN_REJECTED : Verdict.CONTINUE;
  }

  /**
   * Applies to a read whose policy excludes the master.
   *
   * @param lockedOut how many replicas have locked the client out in this round
   * @param hasFallback whether the read's consistency sends it to the master nevertheless
   */
  public static Verdict atReplicas(int lockedOut, int replicas, boolean hasFallback) {
    return lockedOut == replicas && !hasFallback ? Verdict.UNAVAILABLE : Verdict.CONTINUE;
  }

  /**
   * Applies when a round has ended.
   *
   * @param rejectedAtStart whether no master is known because the nodes reject the credentials
   */
  public static Verdict beforeWaiting(boolean rejectedAtStart, boolean failsFast) {
    if (rejectedAtStart) {
      return Verdict.LOGIN_REJECTED;
    }
    return failsFast ? Verdict.UNAVAILABLE : Verdict.CONTINUE;
  }
}
