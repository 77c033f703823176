package io.github.jedisfailover.internal.client.routing.limits;

import org.jspecify.annotations.NullMarked;

/**
 * A limit below the socket timeout, for a read that another node could serve.
 *
 * @param millis the limit for connecting and for checks; 0 for none
 * @param limitsReply whether it also applies to the read's own reply
 * @param awaitsProbe whether it ends the wait only if the node has also failed its probe
 */
@NullMarked
public record Patience(int millis, boolean limitsReply, boolean awaitsProbe) {
  public static final Patience NONE = new Patience(0, false, false);
}
