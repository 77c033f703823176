package io.github.jedisfailover.internal.client.execution.durability;

import io.github.jedisfailover.internal.client.lag.Position;
import io.github.jedisfailover.internal.client.lag.Progress;
import io.github.jedisfailover.internal.client.lag.WriteOutcome;
import io.github.jedisfailover.internal.client.routing.DataWrites;
import io.github.jedisfailover.internal.client.routing.ExternalEffects;
import io.github.jedisfailover.internal.client.routing.ReplicationStreamSize;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.List;
import java.util.stream.LongStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.CommandArguments;

/**
 * The commands of one attempt of a durable write, and the master's offsets around them.
 *
 * @param before an offset that precedes the write; {@code null} if none is known
 * @param commands all that were sent, including reads
 * @param after the offset after the reply; {@code null} if none has arrived
 */
@NullMarked
public record SentWrite(
    NodeAddress master,
    @Nullable Position before,
    List<CommandArguments> commands,
    @Nullable Position after) {
  /** Whether an offset is known that the next master's can be compared with. */
  public boolean hasOffset() {
    return before != null || after != null;
  }

  /**
   * Only another server can show that the write is lost: the same one may have applied it under a
   * new replication ID. Losing the data does not undo a message that was delivered.
   */
  public WriteOutcome outcomeAt(NodeAddress node, Progress next) {
    boolean mayBeLost =
        !node.equals(master) && commands.stream().noneMatch(ExternalEffects::arePossibleIn);
    LongStream bytes =
        commands.stream().filter(DataWrites::contain).mapToLong(ReplicationStreamSize::of);
    return WriteOutcome.of(mayBeLost ? before : null, bytes, after, next);
  }
}
