package io.github.jedisfailover.integration.spring.internal;

import io.github.jedisfailover.internal.base.jedis.AdmittedMaster;
import io.github.jedisfailover.internal.base.jedis.DriverWrites;
import io.lettuce.core.protocol.CommandWrapper;
import io.lettuce.core.protocol.RedisCommand;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import java.nio.channels.ClosedChannelException;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Sends the writes of one of Lettuce's channels only while they can become durable, and ends each
 * burst of them with a {@link WriteBurst}. Other commands pass the writes that wait. Only the
 * channel's event loop uses it.
 */
@NullMarked
final class WriteGate extends ChannelOutboundHandlerAdapter {
  /** A lease or a replica can return without any event. */
  private static final long POLL_MILLIS = 5;

  /** Each command has a buffer in direct memory until it is flushed. */
  private static final int LONGEST_BURST = 128;

  private final Supplier<AdmittedMaster> master;
  private final Mono<AdmittedMaster> currentMaster;
  private final Queue<Unsent> unsent = new ArrayDeque<>();
  private final Queue<WriteBurst> unanswered = new ArrayDeque<>();
  private @Nullable WriteBurst burst;
  private int burstLength;
  private boolean polling;

  /**
   * @param message the write, or a wrapper that Lettuce has added to it
   */
  private record Unsent(HeldWrite<?, ?, ?> write, Object message, ChannelPromise promise) {}

  /**
   * @param master supplies the process that this channel leads to
   * @param currentMaster finds the process for a new channel
   */
  WriteGate(Supplier<AdmittedMaster> master, Mono<AdmittedMaster> currentMaster) {
    this.master = master;
    this.currentMaster = currentMaster;
  }

  @Override
  public void handlerAdded(ChannelHandlerContext context) {
    context.channel().closeFuture().addListener(closed -> closed());
  }

  /** Lettuce sends the writes whose promises fail on its next channel. */
  private void closed() {
    burst = null;
    while (!unanswered.isEmpty()) {
      unanswered.remove().cancel();
    }
    while (!unsent.isEmpty()) {
      unsent.remove().promise().tryFailure(new ClosedChannelException());
    }
  }

  @Override
  public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
    if (!(message instanceof RedisCommand<?, ?, ?> command) || !context.channel().isActive()) {
      context.write(message, promise);
      return;
    }
    boolean repeated = CommandWrapper.unwrap(command, HeldWrite.class) != null;
    if (repeated || master.get().writes().protects(new LettuceCommand(command))) {
      HeldWrite<?, ?, ?> write = HeldWrite.of(command);
      Unsent next = new Unsent(write, repeated ? message : write, promise);
      if (!unsent.isEmpty() || !offer(context, next)) {
        unsent.add(next);
        pollSoon(context);
      }
    } else {
      context.write(message, promise);
    }
    endBurstIfFull(context);
  }

  /** Returns false if the write must still wait. */
  private boolean offer(ChannelHandlerContext context, Unsent next) {
    HeldWrite<?, ?, ?> write = next.write();
    WriteBurst open = write.isDone() || burst != null ? burst : begin(context, write);
    if (write.isDone()) {
      next.promise().trySuccess();
    } else if (open == null) {
      return false;
    } else {
      write.hold(open::replied);
      context.write(next.message(), next.promise());
    }
    return true;
  }

  /** Returns null if the write must wait, or has failed. */
  private @Nullable WriteBurst begin(ChannelHandlerContext context, HeldWrite<?, ?, ?> first) {
    DriverWrites rules = master.get().writes();
    DriverWrites.Batch batch;
    try {
      batch = rules.admit(first.description(), first.waitedNanos());
    } catch (JedisException refusal) {
      first.fail(refusal, rules);
      return null;
    } catch (IllegalStateException unsupported) {
      first.completeExceptionally(unsupported); // Lettuce would repeat a write that throws.
      return null;
    }
    if (batch != null) {
      WriteBurst begun = new WriteBurst(master.get(), batch, currentMaster, context.executor());
      burst = begun;
      burstLength = 0;
      // The writes that other threads have already submitted run before this task.
      context.executor().execute(() -> endBurst(context));
    }
    return burst;
  }

  /** The end of the burst flushes, so that the master receives the query with the writes. */
  @Override
  public void flush(ChannelHandlerContext context) {
    if (burst == null) {
      context.flush();
    }
  }

  private void endBurstIfFull(ChannelHandlerContext context) {
    if (burst != null && (++burstLength >= LONGEST_BURST || !context.channel().isWritable())) {
      endBurst(context);
    }
  }

  private void endBurst(ChannelHandlerContext context) {
    WriteBurst ended = burst;
    if (ended == null) {
      return;
    }
    burst = null;
    while (!unanswered.isEmpty() && unanswered.element().isDone()) {
      unanswered.remove();
    }
    if (ended.isNeeded()) {
      unanswered.add(ended);
      context.write(ended);
    }
    context.flush();
  }

  private void pollSoon(ChannelHandlerContext context) {
    if (!polling) {
      polling = true;
      context.executor().schedule(() -> poll(context), POLL_MILLIS, TimeUnit.MILLISECONDS);
    }
  }

  /** The waiting writes stay on the heap until the socket can take them. */
  private void poll(ChannelHandlerContext context) {
    try {
      while (!unsent.isEmpty()
          && context.channel().isWritable()
          && offer(context, unsent.element())) {
        unsent.poll();
        endBurstIfFull(context);
      }
    } finally {
      polling = false;
      if (!unsent.isEmpty()) {
        pollSoon(context);
      }
    }
  }
}
