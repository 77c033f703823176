package io.github.jedisfailover.internal.client.execution.stats;

import io.github.jedisfailover.config.SideEffect;
import io.github.jedisfailover.internal.base.runtime.Log;
import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.client.execution.route.Lane;
import io.github.jedisfailover.internal.client.pool.NodePool;
import io.github.jedisfailover.internal.client.pool.socket.TimeoutWatch;
import io.github.jedisfailover.internal.client.routing.CommandNames;
import io.github.jedisfailover.metrics.CallObserver;
import io.github.jedisfailover.metrics.FailoverMetrics;
import io.github.jedisfailover.topology.NodeAddress;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import redis.clients.jedis.CommandArguments;

/**
 * What is noted of one client's calls: figures, who waits, what failed last. A call that is served
 * at once costs no more than {@link #wrote}, unless somebody observes calls. Thread-safe.
 */
public final class CallWatch implements AutoCloseable {
  public static final String PIPELINE = "pipeline";
  public static final String TRANSACTION = "transaction";
  public static final String BORROW = "borrow";

  private static final Log log = Log.of(CallWatch.class);

  private final String client;
  private final int database;
  private final FailoverMetrics metrics;
  private final CallObserver observer; // null if nobody observes
  private final MonotonicClock clock;
  private final Listener listener;
  private final Parking parking;
  private final ReadCounts reads;
  private final WriteGap gap;
  private final FailedCalls failures;
  private final AtomicBoolean denialLogged = new AtomicBoolean();
  private volatile Supplier<String> failoverObstacle = () -> "";
  private volatile Supplier<String> loginCheck;

  /** What the rest of the client is told, in the threads of the calls: quick, without I/O. */
  public interface Listener {
    /** The first answer of a new master. */
    void resumed(NodeAddress from, NodeAddress to, long gapNanos);

    /** A subscription goes on. */
    void gap(NodeAddress node, long atMostMillis);
  }

  /**
   * A call that did not get its reply.
   *
   * @param text the exception's, which names no key and no value
   */
  public record Failed(Instant at, String text) {}

  /**
   * @param observer {@link CallObserver#NONE} if calls need not be timed
   */
  public CallWatch(
      String client,
      int database,
      FailoverMetrics metrics,
      CallObserver observer,
      MonotonicClock clock,
      Listener listener) {
    this.client = client;
    this.database = database;
    this.metrics = metrics;
    this.observer = observer == CallObserver.NONE ? null : observer;
    this.clock = clock;
    this.listener = listener;
    this.reads = new ReadCounts(metrics);
    this.parking = new Parking(clock, metrics::parked);
    this.gap = new WriteGap(clock, this::resumed);
    this.failures = new FailedCalls(client, clock);
  }

  /**
   * @param obstacle what prevents a failover, or an empty text; quick and without I/O
   */
  public void explainOutagesWith(Supplier<String> obstacle) {
    failoverObstacle = obstacle;
  }

  public String failoverObstacle() {
    return failoverObstacle.get();
  }

  /** Sets the source of {@link #rejectedLogin}, or null once a master has been found. */
  public void checkLoginWith(Supplier<String> check) {
    loginCheck = check;
  }

  public boolean checksLogin() {
    return loginCheck != null;
  }

  /** Returns why the nodes reject a client that has started without a master; otherwise empty. */
  public String rejectedLogin() {
    Supplier<String> check = loginCheck;
    return check == null ? "" : check.get();
  }

  private void resumed(NodeAddress from, NodeAddress to, long gapNanos) {
    // The gap excludes the time in which no call waited.
    long outageBegan = clock.nanos() - Math.max(gapNanos, gap.sinceLastGood());
    metrics.writesResumed(gapNanos);
    listener.resumed(from, to, gapNanos);
    failures.logIfAnySince(outageBegan);
  }

  /** Sets the timer that logs the failed calls which the rate limit has held back. */
  public void reportFailuresOn(TimeoutWatch watch) {
    failures.reportOn(watch);
  }

  /** {@code null} unless somebody observes. */
  public CallTrace begin(CommandArguments command) {
    return observer == null ? null : trace(CommandNames.name(command), 1);
  }

  public boolean isObserved() {
    return observer != null;
  }

  /** Of a pipeline; only if somebody observes. One command is no batch. */
  public CallTrace pipeline(List<CommandArguments> commands) {
    return commands.size() == 1
        ? trace(CommandNames.name(commands.get(0)), 1)
        : batch("PIPELINE", commands);
  }

  /** Of a batch; only if somebody observes. */
  public CallTrace batch(String kind, List<CommandArguments> commands) {
    List<String> names = commands.stream().map(CommandNames::name).distinct().limit(2).toList();
    return trace(names.size() == 1 ? kind + " " + names.get(0) : kind, commands.size());
  }

  private CallTrace trace(String operation, int batchSize) {
    return new CallTrace(observer.begin(client, database, operation, batchSize), clock);
  }

  /** The master answered a call that began then. */
  public void wrote(NodePool pool, long start) {
    gap.wrote(pool.generation(), pool.address(), start);
  }

  /** A call for the master that began then is not served at once, or not at all. */
  public void troubled(long start) {
    gap.troubled(start);
  }

  /** The source does not reach the master any more. */
  public void masterLost() {
    gap.lost();
  }

  /**
   * Calls go to another master from now on, or to none. To be told before they do: those that wait
   * at the old one are cut loose only then.
   *
   * @param old {@code null} if there was none
   */
  public void masterChanges(Lane old) {
    if (old != null) {
      old.pool().writingSince().ifPresent(gap::troubled);
    }
    gap.changed();
  }

  /** How long ago the present master answered a call, in nanoseconds; negative if it never did. */
  public long sinceLastWrite() {
    return gap.sinceLastGood();
  }

  public ReadCounts reads() {
    return reads;
  }

  public Parking parking() {
    return parking;
  }

  public static String category(SideEffect effect) {
    return effect.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** Where figures go that nobody remembers here. */
  public FailoverMetrics metrics() {
    return metrics;
  }

  /** Certainly not applied, and the caller is told so. */
  public <E extends RuntimeException> E refused(String category, E failure) {
    metrics.refused(category);
    return noted(failure);
  }

  public <E extends RuntimeException> E unknown(String category, E failure) {
    metrics.outcomeUnknown(category);
    return noted(failure);
  }

  private <E extends RuntimeException> E noted(E failure) {
    failures.add(new Failed(clock.wallNow(), failure.getMessage()));
    return failure;
  }

  /** The last ones, oldest first. */
  public List<Failed> failures() {
    return failures.last();
  }

  public void subscriptionGap(NodeAddress node, long atMostMillis) {
    metrics.subscriptionGap(atMostMillis);
    listener.gap(node, atMostMillis);
  }

  /** The last word: no call comes any more. */
  @Override
  public void close() {
    failures.logRemaining();
  }

  /** A replica has denied a read, which goes to the master instead. */
  public void deniedAt(NodeAddress replica, String command) {
    if (!denialLogged.getAndSet(true)) {
      log.warn(
          "[{}] replica {} denied {} (NOPERM), so such reads are retried at the master. Redis does"
              + " not replicate ACL users: give the user the same permissions on every node",
          client,
          replica,
          command);
    }
  }
}
