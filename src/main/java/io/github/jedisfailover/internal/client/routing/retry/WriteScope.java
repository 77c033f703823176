package io.github.jedisfailover.internal.client.routing.retry;

import io.github.jedisfailover.internal.client.routing.BlockingWait;
import io.github.jedisfailover.internal.client.routing.CommandTraits;
import io.github.jedisfailover.internal.client.routing.CommandTraits.Trait;
import io.github.jedisfailover.internal.client.routing.DataWrites;
import io.github.jedisfailover.internal.client.routing.ExternalEffects;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.CommandArguments;

/** Decides from its commands what {@code retryWrites} does for a call. Pure. */
@NullMarked
public enum WriteScope {
  /** The call has no effect, and does not prevent the retry of writes beside it. */
  HARMLESS,
  /** The call only changes data. It outlasts a stall, and is retried if a new master lacks it. */
  RETRIED,
  /** The call writes nothing, but affects its server or its connection. */
  OTHER,
  /**
   * The call outlasts a stall. It is not retried, because a failover does not undo all its effects.
   */
  AWAITED,
  /** The call may wait at the server, so the setting does not apply. */
  BLOCKING;

  public static WriteScope of(CommandArguments command) {
    if (BlockingWait.blocks(command)) {
      return BLOCKING;
    }
    if (DataWrites.contain(command)) {
      boolean migrates =
          CommandTraits.has(command, Trait.EXTERNAL_WRITE)
              && !CommandTraits.has(command, Trait.SCRIPT);
      // SWAPDB can bring back a marker key that has missed stamps.
      return migrates || CommandTraits.has(command, Trait.UNTRACKED_WRITE) ? AWAITED : RETRIED;
    }
    if (CommandTraits.has(command, Trait.PUBLISHES)) {
      return AWAITED;
    }
    boolean other =
        ExternalEffects.arePossibleIn(command)
            || CommandTraits.has(command, Trait.TRANSACTION_CONTROL)
            || CommandTraits.has(command, Trait.BINDS_CONNECTION);
    return other ? OTHER : HARMLESS;
  }

  /** Returns the scope of a pipeline's batch or of a transaction. */
  public static <T> WriteScope of(List<T> commands, Function<T, CommandArguments> arguments) {
    WriteScope scope = HARMLESS;
    for (T command : commands) {
      scope = scope.and(of(arguments.apply(command)));
    }
    return scope;
  }

  private WriteScope and(WriteScope other) {
    WriteScope stricter = compareTo(other) > 0 ? this : other;
    return stricter == OTHER && (this == RETRIED || other == RETRIED) ? AWAITED : stricter;
  }

  /** Returns the scope of the same call if a retry could leave out writes that belong to it. */
  public WriteScope withoutRetry() {
    return this == RETRIED ? AWAITED : this;
  }

  public boolean outlastsStall() {
    return this == RETRIED || this == AWAITED;
  }
}
