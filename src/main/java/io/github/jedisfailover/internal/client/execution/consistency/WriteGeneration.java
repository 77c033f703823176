package io.github.jedisfailover.internal.client.execution.consistency;

import io.github.jedisfailover.internal.client.routing.CommandTraits;
import io.github.jedisfailover.internal.client.routing.CommandTraits.Trait;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.CommandArguments;

/**
 * Shows whether a client may have written between two moments. Only the first write after each
 * query changes the number, so writers do not contend for it. Thread-safe.
 */
@NullMarked
final class WriteGeneration {
  private final AtomicLong number = new AtomicLong(); // It is odd from a query to the next write.

  /** Returns a positive number that stays the same until the next write. */
  long current() {
    return number.updateAndGet(known -> known | 1);
  }

  /** Records a command that may have written, before its caller gets the reply. */
  void ended(CommandArguments command) {
    long known = number.get();
    if ((known & 1) == 1 && !CommandTraits.has(command, Trait.AWAITS_WRITES)) {
      number.compareAndSet(known, known + 1);
    }
  }
}
