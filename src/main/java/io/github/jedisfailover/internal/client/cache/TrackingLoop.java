package io.github.jedisfailover.internal.client.cache;

import io.github.jedisfailover.internal.base.runtime.Backoff;
import io.github.jedisfailover.internal.base.runtime.DaemonThreads;
import io.github.jedisfailover.internal.base.runtime.Log;
import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.base.runtime.TimedWait;
import io.github.jedisfailover.internal.base.runtime.WarnPace;
import io.github.jedisfailover.internal.base.settings.ResolvedConfig;
import io.github.jedisfailover.internal.base.text.ServerError;
import io.github.jedisfailover.internal.client.pool.NodePool;
import io.github.jedisfailover.internal.client.probe.Probes;
import io.github.jedisfailover.internal.client.routing.limits.LimitRule;
import io.github.jedisfailover.metrics.FailoverMetrics;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Keeps a {@link TrackingSession} with the current master, on a thread of its own. It sends the
 * heartbeats, replaces a session that has failed, and flushes the store in between. Thread-safe.
 */
@NullMarked
final class TrackingLoop implements AutoCloseable {
  private static final Log log = Log.of(TrackingLoop.class);

  /** The pause between two connection attempts. It grows while sessions are short-lived. */
  private static final Backoff BACKOFF = new Backoff(50_000_000, 2_000_000_000);

  /** Heartbeats end this long after the last read, so that an idle client causes no load. */
  private static final long ACTIVE_NANOS = TimeUnit.MINUTES.toNanos(1);

  private static final int HEARTBEATS_PER_STALENESS = 3;

  /** The metrics are reported and the connections are checked at least this often. */
  private static final long LONGEST_PERIOD_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final Supplier<ResolvedConfig> settings;
  private final Probes probes;
  private final EntryStore store;
  private final CacheCounters counters;
  private final MonotonicClock clock;
  private final DaemonThreads threads;
  private final FailoverMetrics metrics;
  private final long heartbeatNanos;
  private final long periodNanos;
  private final Semaphore news = new Semaphore(0);
  private final PendingResult<String> firstAttempt;
  private final WarnPace warnings = new WarnPace();
  private volatile @Nullable NodePool master;
  private volatile @Nullable TrackingSession session;
  private volatile String trouble = "no master is known";
  private @Nullable TrackingSession unflushed; // Only the loop's thread uses it.
  private volatile boolean used;
  private volatile boolean closed;

  TrackingLoop(
      Supplier<ResolvedConfig> settings,
      Probes probes,
      EntryStore store,
      CacheCounters counters,
      MonotonicClock clock,
      DaemonThreads threads,
      FailoverMetrics metrics) {
    this.settings = settings;
    this.probes = probes;
    this.store = store;
    firstAttempt = new PendingResult<>(clock.nanos());
    this.counters = counters;
    this.clock = clock;
    this.threads = threads;
    this.metrics = metrics;
    long staleness = settings.get().cacheLimits().maxStaleness().toNanos();
    heartbeatNanos = staleness / HEARTBEATS_PER_STALENESS;
    periodNanos = Math.min(LONGEST_PERIOD_NANOS, heartbeatNanos);
  }

  void start() {
    threads.startLasting("cache", this::run);
  }

  /** Is completed with the reason why the master refuses tracking, or with an empty text. */
  PendingResult<String> firstAttempt() {
    return firstAttempt;
  }

  /** Never blocks. */
  void follow(@Nullable NodePool next) {
    if (master != next) {
      master = next;
      news.release();
    }
  }

  /** Returns the session if it is open. */
  @Nullable TrackingSession session() {
    TrackingSession current = session;
    return current != null && current.isOpen() ? current : null;
  }

  /** Records a read, which keeps the heartbeats going. */
  void use() {
    if (!used) { // A write on each hit would contend for the cache line.
      used = true;
    }
  }

  /** Returns why there is no session. */
  String trouble() {
    return trouble;
  }

  private void run() {
    try {
      endSession(); // An error may have interrupted it.
      long pause = 0;
      while (!closed) {
        NodePool target = master;
        long began = clock.nanos();
        if (target != null) {
          track(target);
        }
        boolean lasted = clock.nanos() - began > BACKOFF.longestNanos() || target != master;
        pause = lasted ? 0 : BACKOFF.after(pause);
        long end = clock.nanos() + pause;
        while (target == master && end - clock.nanos() > 0) {
          await(end - clock.nanos());
        }
        pause = target == master ? pause : 0;
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void await(long nanos) throws InterruptedException {
    counters.report(metrics);
    if (news.tryAcquire(nanos, TimeUnit.NANOSECONDS)) {
      news.drainPermits();
    }
  }

  private void track(NodePool target) throws InterruptedException {
    TrackingSession opened = open(target);
    if (opened == null) {
      return;
    }
    unflushed = opened;
    try {
      threads.start("cache-reads", () -> read(opened, opened.reads));
      threads.start("cache-invalidations", () -> read(opened, opened.invalidations));
      trouble = "the connection to " + target.address() + " was closed";
      session = opened;
      firstAttempt.complete("");
      sendHeartbeats(opened);
    } catch (IllegalStateException e) {
      log.debug("[{}] The client was closed while its cache connected", threads.owner(), e);
    } finally {
      endSession();
    }
  }

  private void endSession() {
    session = null;
    if (unflushed != null) {
      unflushed.close();
      store.flush(); // The session is closed by now, so it cannot add an entry afterwards.
      unflushed = null;
    }
  }

  private @Nullable TrackingSession open(NodePool target) {
    String refusal = "";
    try {
      return new TrackingSession(target, probes, store, counters, clock);
    } catch (JedisException | IOException e) {
      log.debug("[{}] The cache cannot connect to {}", threads.owner(), target, e);
      boolean refused = e instanceof JedisDataException && isLasting(e);
      trouble = target.address() + (refused ? " refuses to track keys" : " is not available");
      if (refused) {
        refusal =
            "The cache cannot be used, because %s replied '%s'. It needs the commands HELLO, CLIENT ID, CLIENT TRACKING and PTTL (ACL: +client|id +client|tracking +pttl)"
                .formatted(target.address(), e.getMessage());
      }
    }
    if (!refusal.isEmpty() && warnings.due()) {
      log.warn("[{}] {}", threads.owner(), refusal);
    }
    firstAttempt.complete(refusal);
    return null;
  }

  private static boolean isLasting(Exception error) {
    return switch (ServerError.of(error)) {
      case LOADING, BUSY, MASTERDOWN -> false;
      default -> !String.valueOf(error.getMessage()).contains("want redirect to does not exist");
    };
  }

  private void read(TrackingSession owner, PipelinedConnection connection) {
    try (owner) {
      Throwable cause = connection.read();
      if (cause instanceof Error error) {
        throw error;
      } else if (cause instanceof RuntimeException bug && !(bug instanceof JedisException)) {
        throw bug;
      } else if (cause != null) {
        log.debug("[{}] The cache lost its connection to {}", threads.owner(), owner.master, cause);
      }
    } finally {
      news.release();
    }
  }

  /** Returns when the session must end. */
  private void sendHeartbeats(TrackingSession open) throws InterruptedException {
    long usedAt = clock.nanos();
    TimedWait silence = new TimedWait();
    while (!closed && open.isOpen() && open.reads.isUsable() && open.invalidations.isUsable()) {
      long now = clock.nanos();
      if (used) {
        used = false;
        usedAt = now;
      }
      long due = now - open.silentNanos(now) + timeoutNanos();
      silence = due - now > 0 ? new TimedWait() : silence;
      long left = silence.leftNanos(now, due);
      if (left == 0) {
        trouble = open.master.address() + " did not reply within the socket timeout";
        return;
      } else if (now - usedAt < ACTIVE_NANOS) {
        open.barriers.keepUp(now - heartbeatNanos / 2, periodNanos);
        open.roleChecks.keepUp(now - heartbeatNanos / 2, periodNanos);
      }
      await(Math.min(periodNanos, left));
    }
  }

  /** Returns how long the master may leave a request without any reply. */
  private long timeoutNanos() {
    ResolvedConfig config = settings.get();
    int millis =
        LimitRule.shorter(
            config.clientConfig().getSocketTimeoutMillis(), config.checkTimeoutMillis());
    return millis > 0 ? TimeUnit.MILLISECONDS.toNanos(millis) : config.callTimeout().toNanos();
  }

  @Override
  public void close() {
    closed = true;
    Optional.ofNullable(session).ifPresent(TrackingSession::close);
    firstAttempt.complete("");
    counters.report(metrics);
  }
}
