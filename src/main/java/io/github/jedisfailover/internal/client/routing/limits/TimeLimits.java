package io.github.jedisfailover.internal.client.routing.limits;

import org.jspecify.annotations.NullMarked;

/**
 * The time limits of one attempt. Times are values of the monotonic clock. A 0 leaves the
 * configured timeouts unchanged.
 *
 * @param sendBy when the attempt must have a working connection, and have sent its command
 * @param stepMillis the longest wait for each step of connecting, and for each check
 * @param replyMillis the longest wait for a read or write of a pooled connection
 * @param leaveMillis after how much silence a wait ends early, if the node has failed its probe
 * @param stallEnd until when a sent write keeps its socket open after the socket timeout
 * @param silenceMillis for how long the server of a shared connection may send nothing
 * @param answerBy when the caller of a shared connection stops waiting for its reply
 * @param patient whether that caller has the time to wait for a whole socket timeout
 */
@NullMarked
public record TimeLimits(
    long sendBy,
    int stepMillis,
    int replyMillis,
    int leaveMillis,
    long stallEnd,
    int silenceMillis,
    long answerBy,
    boolean patient) {
  /** Leaves a pooled connection its configured timeouts. */
  public static final TimeLimits USUAL = each(0);

  /** Limits each wait of a pooled connection, for a query that has no deadline. */
  public static TimeLimits each(int millis) {
    return new TimeLimits(0, millis, millis, 0, 0, 0, 0, false);
  }
}
