package io.github.jedisfailover.internal.client.routing.limits;

import org.jspecify.annotations.NullMarked;

/**
 * A limit below the socket timeout, for a read that another node could serve.
 *
 * @param millis the limit for connecting and for checks; 0 for none
 * @param limitsReply whether it also applies to the read's own reply
 */
@NullMarked
public record Patience(int millis, boolean limitsReply) {
  public static final Patience NONE = new Patience(0, false);
}
