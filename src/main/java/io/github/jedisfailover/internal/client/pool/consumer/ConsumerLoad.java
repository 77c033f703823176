package io.github.jedisfailover.internal.client.pool.consumer;

import org.jspecify.annotations.NullMarked;

/**
 * The blocking commands and subscriptions of one pool at one moment.
 *
 * @param connections the connections that they hold
 * @param fillsPool whether they leave none for other calls
 * @param starvesCalls whether calls have recently waited for long or failed because of that
 */
@NullMarked
public record ConsumerLoad(int connections, boolean fillsPool, boolean starvesCalls) {
  public static final ConsumerLoad NONE = new ConsumerLoad(0, false, false);
}
