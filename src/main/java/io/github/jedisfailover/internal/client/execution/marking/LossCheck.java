package io.github.jedisfailover.internal.client.execution.marking;

import io.github.jedisfailover.event.LostWrites;
import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.client.execution.durability.MasterQuery;
import io.github.jedisfailover.internal.client.execution.marking.LossAudit.Findings;
import io.github.jedisfailover.internal.client.execution.marking.LossAudit.Reign;
import io.github.jedisfailover.internal.client.pool.NodePool;
import io.github.jedisfailover.internal.client.pool.connection.NodeConnection;
import io.github.jedisfailover.internal.client.pool.marker.AcknowledgedWrites.Loss;
import io.github.jedisfailover.internal.client.pool.marker.MarkerKey;
import io.github.jedisfailover.topology.NodeAddress;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Reads the marker keys at each new master for the {@link LossAudit}, and reports its findings. Any
 * thread may call {@link #add}, and one at a time the other methods.
 */
@NullMarked
final class LossCheck {
  private final String client;
  private final MonotonicClock clock;
  private final Consumer<LostWrites> reports;
  private final Queue<Created> created = new ConcurrentLinkedQueue<>();
  private final LossAudit audit = new LossAudit();

  /** The master that was last asked, or on which the first key was created; null before that. */
  private @Nullable Known known;

  private record Created(MarkerKey key, Known at) {}

  private record Known(@Nullable NodePool pool, Reign reign) {}

  LossCheck(String client, MonotonicClock clock, Consumer<LostWrites> reports) {
    this.client = client;
    this.clock = clock;
    this.reports = reports;
  }

  /** Adds a key that has just been created, while this master and epoch were current. */
  void add(MarkerKey key, @Nullable NodePool master, long epoch) {
    created.add(new Created(key, new Known(master, new Reign(key.runId(), epoch))));
  }

  void sample() {
    long now = clock.nanos();
    for (Created next = created.poll(); next != null; next = created.poll()) {
      audit.add(next.key, next.at.reign.epoch(), now);
      known = known == null ? next.at : known;
    }
    audit.sample(now);
  }

  /**
   * Returns whether the master may have changed. A restart that the topology does not show is
   * noticed by the key of the new process, or else before the next deletion.
   */
  boolean isDue(NodePool master, long epoch) {
    Known last = known;
    return last != null
        && audit.hasWrites()
        && (!master.equals(last.pool)
            || epoch != last.reign.epoch()
            || !audit.openIn(last.reign).isEmpty());
  }

  /** Sends nothing if the master is the process that has acknowledged all writes. */
  void run(NodePool master, long epoch, NodeConnection connection) {
    NodeAddress node = master.address();
    Reign reign = new Reign(MarkerQuery.runId(node, connection), epoch);
    List<MarkerKey> open = audit.openIn(reign);
    Map<MarkerKey, Long> expiries = new HashMap<>();
    if (!open.isEmpty() && MasterQuery.beforeRetry(node, connection).isPresent()) {
      for (MarkerKey key : open) {
        MarkerQuery.expiry(key, node, connection).ifPresent(expiry -> expiries.put(key, expiry));
      }
    }
    Findings findings = audit.judge(reign, expiries);
    known = new Known(master, reign);
    findings.proven().ifPresent(loss -> report(node, loss, true));
    findings.possible().ifPresent(loss -> report(node, loss, false));
  }

  void deleted(List<MarkerKey> keys, boolean possibly) {
    audit.deleted(keys, possibly);
  }

  private void report(NodeAddress master, Loss loss, boolean proven) {
    Instant at = clock.wallNow();
    long now = clock.nanos();
    Instant from = at.minusNanos(now - loss.from());
    Instant until = at.minusNanos(now - loss.until());
    reports.accept(new LostWrites(client, at, master, loss.writes(), from, until, proven));
  }
}
