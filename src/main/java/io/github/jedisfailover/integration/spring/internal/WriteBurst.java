package io.github.jedisfailover.integration.spring.internal;

import io.github.jedisfailover.internal.base.jedis.AdmittedMaster;
import io.github.jedisfailover.internal.base.jedis.DriverWrites;
import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.lettuce.core.codec.ByteArrayCodec;
import io.lettuce.core.output.ByteArrayOutput;
import io.lettuce.core.protocol.Command;
import io.lettuce.core.protocol.CommandArgs;
import io.lettuce.core.protocol.CommandType;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import redis.clients.jedis.exceptions.JedisDataException;

/**
 * The {@code INFO replication} that follows a burst of writes. It releases their replies once the
 * client has confirmed them. Only its channel's event loop uses it.
 */
@NullMarked
final class WriteBurst extends Command<byte[], byte[], byte[]> {
  private final AdmittedMaster master;
  private final DriverWrites rules;
  private final DriverWrites.Batch batch;
  private final Mono<AdmittedMaster> currentMaster;
  private final Executor eventLoop;
  private final List<HeldWrite<?, ?, ?>> answered = new ArrayList<>();
  private @Nullable Object info;

  /**
   * @param currentMaster finds the master of the client that a refresh has created
   */
  WriteBurst(
      AdmittedMaster master,
      DriverWrites.Batch batch,
      Mono<AdmittedMaster> currentMaster,
      Executor eventLoop) {
    super(
        CommandType.INFO,
        new ByteArrayOutput<>(ByteArrayCodec.INSTANCE),
        new CommandArgs<>(ByteArrayCodec.INSTANCE).add("replication"));
    this.master = master;
    this.rules = master.writes();
    this.batch = batch;
    this.currentMaster = currentMaster;
    this.eventLoop = eventLoop;
  }

  /** Returns whether this command must be sent. */
  boolean isNeeded() {
    return batch.needsOffset();
  }

  /** Takes a write that the master has replied to. */
  void replied(HeldWrite<?, ?, ?> write) {
    if (write.isDone() || !rules.mayHaveChanged(write.description(), write.reply().summary())) {
      write.release();
    } else {
      answered.add(write);
      if (!isNeeded() || isDone()) {
        confirm();
      }
    }
  }

  @Override
  public void complete() {
    if (!isDone()) {
      info = output.hasError() ? new JedisDataException(output.getError()) : output.get();
    }
    super.complete();
    confirm();
  }

  @Override
  public boolean completeExceptionally(Throwable failure) {
    cancel();
    return true;
  }

  /** Continues without the offset. Lettuce does not send a cancelled command again. */
  @Override
  public void cancel() {
    super.cancel();
    confirm();
  }

  private void confirm() {
    if (!answered.isEmpty()) {
      List<HeldWrite<?, ?, ?>> writes = List.copyOf(answered);
      answered.clear();
      confirm(writes, batch, MonotonicClock.SYSTEM.nanos());
    }
  }

  private void confirm(List<HeldWrite<?, ?, ?>> writes, DriverWrites.Batch by, long since) {
    by.confirm(
        info,
        doubt -> {
          if (doubt == null || !doubt.isClientClosed()) {
            finish(writes, doubt);
          } else {
            handOver(writes, doubt, since);
          }
        });
  }

  /** A refresh closes the client while writes wait, so its successor confirms them. */
  private void handOver(List<HeldWrite<?, ?, ?>> writes, DriverWrites.Doubt doubt, long since) {
    currentMaster.subscribe(
        next -> {
          long waited = MonotonicClock.SYSTEM.nanos() - since;
          if (next.runId().equals(master.runId()) && !rules.isLate(waited)) {
            confirm(writes, next.writes().adopt(waited), since);
          } else {
            finish(writes, doubt);
          }
        },
        failure -> finish(writes, doubt));
  }

  private void finish(List<HeldWrite<?, ?, ?>> writes, DriverWrites.@Nullable Doubt doubt) {
    Runnable completion =
        () -> {
          for (HeldWrite<?, ?, ?> write : writes) {
            if (doubt == null || write.isDone()) {
              write.release();
            } else {
              write.fail(doubt.about(write.description(), write.reply().decoded()), rules);
            }
          }
        };
    try {
      eventLoop.execute(completion);
    } catch (RejectedExecutionException stopped) {
      completion.run();
    }
  }
}
