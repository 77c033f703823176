package io.github.jedisfailover.internal.monitor.core.message;

import io.github.jedisfailover.topology.NodeAddress;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * A monitor's reply to {@code SENTINEL DOUBTS}.
 *
 * @param epoch configuration epoch of the record; {@link #UNKNOWN_EPOCH} from earlier versions,
 *     which name at most the run id of an elected master
 * @param votes whether that monitor can vote now
 * @param diverged the nodes that have rejected a replicated command
 */
@NullMarked
public record RecordReply(
    long epoch, GroupRecord record, boolean votes, List<NodeAddress> diverged) {
  public static final long UNKNOWN_EPOCH = -1;

  /** Represents the error reply of a Redis Sentinel, which does not know the command. */
  public static final RecordReply NONE = new RecordReply(UNKNOWN_EPOCH, GroupRecord.NONE, true);

  /** A reply that names no diverged replica. */
  public RecordReply(long epoch, GroupRecord record, boolean votes) {
    this(epoch, record, votes, List.of());
  }
}
