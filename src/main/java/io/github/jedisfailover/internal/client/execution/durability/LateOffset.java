package io.github.jedisfailover.internal.client.execution.durability;

import io.github.jedisfailover.internal.client.execution.offsets.NodeOffset;
import io.github.jedisfailover.internal.client.execution.offsets.ReplicaOffsets;
import io.github.jedisfailover.internal.client.lag.Position;
import io.github.jedisfailover.internal.client.pool.NodePool;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The master's offset after another driver's writes. If their connection has not delivered a usable
 * one, any later offset of the same process covers the writes too. A switchover needs that, because
 * it can close the connection between a reply and the offset. Not thread-safe.
 */
@NullMarked
final class LateOffset {
  private final CallScope context;
  private final NodePool master;
  private final String runId;
  private final @Nullable Object info;
  private final long sentAt;
  private final long repliedAt;
  private @Nullable MasterOffset latest;

  /**
   * @param info the reply to {@code INFO replication}, or null if the connection has failed
   */
  LateOffset(CallScope context, NodePool master, String runId, long sentAt, @Nullable Object info) {
    this.context = context;
    this.master = master;
    this.runId = runId;
    this.sentAt = sentAt;
    this.info = info;
    repliedAt = context.clock().nanos();
  }

  /** Returns a time before the writes were sent. */
  long sentAt() {
    return sentAt;
  }

  /** Returns the offset from the writes' own connection. */
  MasterOffset first() {
    if (latest == null) {
      latest = info == null ? new MasterOffset(null, null, true) : MasterOffset.of(info);
    }
    return latest;
  }

  /** Replaces a provisional offset as soon as the node's link has a better one. Never blocks. */
  MasterOffset repeat() {
    MasterOffset known = first();
    ReplicaOffsets offsets = context.writes().replicas().offsets();
    offsets.urge(master.address());
    NodeOffset node = offsets.of(master.address());
    NodeOffset.Reading reading = node.since(repliedAt);
    if (reading == null) {
      boolean gone =
          node.refuses(context.clock().nanos()) || node.failure() != null && master.isRetired();
      latest = gone ? withoutProcess(known) : known;
    } else if (!reading.runId().equals(runId)) {
      latest = withoutProcess(known);
    } else {
      Position before = known.position();
      boolean same =
          before != null && before.history().equals(reading.progress().position().history());
      latest = same ? known : MasterOffset.of(reading.progress(), false);
    }
    return latest;
  }

  private static MasterOffset withoutProcess(MasterOffset known) {
    return new MasterOffset(known.position(), known.failure(), false);
  }
}
