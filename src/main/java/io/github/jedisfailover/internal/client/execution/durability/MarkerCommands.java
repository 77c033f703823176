package io.github.jedisfailover.internal.client.execution.durability;

import io.github.jedisfailover.internal.base.jedis.MarkerFilter;
import io.github.jedisfailover.internal.client.execution.failure.FailureClassifier;
import io.github.jedisfailover.internal.client.routing.retry.ReplyEffect;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.exceptions.JedisDataException;

/**
 * The commands that change no data but are replicated, and which of them the user may run. After
 * one of them, {@code WAIT} covers everything that the master has run so far. Thread-safe.
 */
@NullMarked
final class MarkerCommands {
  private static final byte[] NO_FUNCTIONS = { // The FUNCTION DUMP of a server without functions.
    0x0a, 0x00, 0x5d, (byte) 0x9b, 0x5c, 0x40, 0x0f, 0x7f, (byte) 0xa2, (byte) 0xda
  };

  /** Sets a key and deletes it again. Only the deletion is propagated, to the given target. */
  private static final String TOUCH =
      """
      #!lua flags=allow-oom
      redis.set_repl(redis.REPL_NONE)
      if not redis.call('SET', KEYS[1], '', 'NX', 'PX', 1) then
        return redis.error_reply('ERR the key ' .. KEYS[1] .. ' is in use')
      end
      redis.set_repl(redis.%s)
      return redis.call('DEL', KEYS[1])
      """;

  /** This marker needs Redis 7.0 and free memory. */
  private static final CommandArguments RESTORE =
      new CommandArguments(Command.FUNCTION).add("RESTORE").add(NO_FUNCTIONS);

  /** This marker needs the permission for its channel. */
  private static final CommandArguments PUBLISH =
      new CommandArguments(Command.PUBLISH).add(MarkerFilter.CHANNEL).add("");

  private final List<CommandArguments> preferred;
  private final AtomicInteger denied = new AtomicInteger(); // One bit for each marker.

  private MarkerCommands(CommandArguments... preferred) {
    this.preferred = List.of(preferred);
  }

  /** Returns the markers for {@code WAIT}. */
  static MarkerCommands replicated() {
    return new MarkerCommands(RESTORE, PUBLISH, script("REPL_REPLICA"));
  }

  /**
   * Returns the markers for {@code WAITAOF}. They enter the append-only file, because no other
   * command advances the offset of a master without replicas.
   */
  static MarkerCommands logged() {
    return new MarkerCommands(RESTORE, script("REPL_ALL"));
  }

  /** This marker needs Redis 7.0 and the permission for its key. */
  private static CommandArguments script(String target) {
    return new CommandArguments(Command.EVAL)
        .add(TOUCH.formatted(target))
        .add(1)
        .add("jedis-failover:wait");
  }

  /** Returns the marker to try first. */
  CommandArguments first() {
    CommandArguments marker = permitted(0);
    if (marker != null) {
      return marker;
    }
    denied.set(0); // An operator may have granted a permission since.
    return preferred.get(0);
  }

  /** Returns the marker to try after one that has failed, or null if none is left. */
  @Nullable CommandArguments after(CommandArguments failed, JedisDataException error) {
    int index = preferred.indexOf(failed);
    if (!FailureClassifier.isOutOfSpace(error) && !ReplyEffect.isRefusal(error.getMessage())) {
      denied.accumulateAndGet(1 << index, (known, bit) -> known | bit);
    }
    return permitted(index + 1);
  }

  private @Nullable CommandArguments permitted(int from) {
    int index = Integer.numberOfTrailingZeros(~denied.get() >>> from) + from;
    return index < preferred.size() ? preferred.get(index) : null;
  }
}
