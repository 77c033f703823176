package io.github.jedisfailover.internal.monitor.core.message;

import org.jspecify.annotations.NullMarked;

/**
 * A monitor's reply to {@code SENTINEL DOUBTS}.
 *
 * @param epoch configuration epoch of the record; {@link #UNKNOWN_EPOCH} from earlier versions,
 *     which name at most the run id of an elected master
 * @param votes whether that monitor can vote now
 */
@NullMarked
public record RecordReply(long epoch, GroupRecord record, boolean votes) {
  public static final long UNKNOWN_EPOCH = -1;

  /** Represents the error reply of a Redis Sentinel, which does not know the command. */
  public static final RecordReply NONE = new RecordReply(UNKNOWN_EPOCH, GroupRecord.NONE, true);
}
