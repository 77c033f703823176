package io.github.jedisfailover.internal.monitor.core.state;

/**
 * Fixed times, in milliseconds; what can be set at run time is a {@link
 * io.github.jedisfailover.internal.monitor.core.settings.Period}.
 */
public final class Times {

  /** The core expects a tick this often. */
  public static final long TICK = 25;

  /** INFO to replicas while their master is in trouble. */
  public static final long INFO_PERIOD_IN_TROUBLE = 1_000;

  /**
   * INFO to a node whose change we wait for: an event is missed otherwise until the next period.
   */
  public static final long INFO_PERIOD_AWAITED = 200;

  /** Voters come to a judgement of a new process within this time, or people have to. */
  public static final long JUDGEMENT = 10_000;

  /** A peer that did not agree yet is asked again sooner than one that did. */
  public static final long ASK_PERIOD_DISAGREED = 200;

  /**
   * Between the candidacies of two voters that see the same failure: the first one is elected by
   * then, also on a busy machine.
   */
  static final long STAGGER = 150;

  /** The change of a role by another voter is told within this time. */
  public static final long ROLE_TOLD = 1_000;

  /** Who could vote before may have been elected just now. */
  public static final long OTHERS_FIRST = 1_000;

  /** After a split vote each candidate tries again within this time, at a moment of its own. */
  public static final long SPLIT_RETRY = 500;

  /** A voter that is gone for so long leads no failover any more. */
  public static final long LEADER_GONE = 1_000;

  /**
   * An attempt that began so long before the master failed had another reason. The voters notice a
   * failure one after the other, within the time from one PING to the next.
   */
  public static final long OTHER_FAILURE = 2_000;

  /** Between two attempts of a voter whose disk refused its state. */
  public static final long DISK_RETRY = 5_000;

  /** Longest wait for the replicas' newest offsets before one is selected. */
  public static final long FRESH_INFO_WAIT = 300;

  /**
   * How old what a hello says may be when it is heard: longer in our own queue would have been
   * TILT.
   */
  public static final long HELLO_DELAY_BOUND = 2_000;

  /**
   * Most that one peer alone can raise our epoch by. A candidacy raises it by one, and no voter
   * stands more often than a few times a second: that is days of nothing but failed elections. A
   * voter that was away for longer takes the epoch once a majority has told one as high.
   */
  public static final long EPOCH_JUMP = 1_000_000;

  /** A voter that votes without having heard all others skips one to two times this many epochs. */
  public static final long EPOCH_SKIP = 10_000;

  /** What was refused longer ago may be there again: links try more often. */
  static final long RECENT_REFUSAL = 500;

  /** A link that is down for less was cut on purpose, as by CLIENT KILL, and comes back. */
  static final long LINK_BLINK = 300;

  /**
   * Longest pause of a master's writes. Sooner than the 2 s after which Jedis gives a call up by
   * default: a write that only waits must not end with an unknown outcome.
   */
  public static final long LONGEST_PAUSE = 1_500;

  /**
   * From the announcement of a switchover to its start. Clients need this time to receive the
   * announcement, and to finish their open transactions.
   */
  public static final long SWITCHOVER_NOTICE = 500;

  /**
   * From the end of a switchover's pause until the former master's clients are disconnected. Many
   * Sentinel clients look for the master only then. This library's clients need that time to learn
   * of the change and to read their last replies, for which they allow 500 ms.
   */
  public static final long DISMISSAL = 1_000;

  /** Lateness of a tick below this is the scheduler's normal jitter. */
  public static final long JITTER = 20;

  /** Replicas that cannot follow a new master by then have too little of what is new. */
  public static final long ON_ITS_WAY = 10_000;

  /** Long before everything; differences with it do not overflow. */
  public static final long NEVER = Long.MIN_VALUE / 4;

  private Times() {}
}
