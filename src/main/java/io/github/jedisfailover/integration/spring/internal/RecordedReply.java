package io.github.jedisfailover.integration.spring.internal;

import io.lettuce.core.codec.ByteArrayCodec;
import io.lettuce.core.codec.RedisCodec;
import io.lettuce.core.output.CommandOutput;
import io.lettuce.core.output.ObjectOutput;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.exceptions.JedisDataException;

/**
 * Keeps a reply on the heap. The command's own output would pass each element to the subscriber at
 * once. Not thread-safe.
 */
@NullMarked
final class RecordedReply<K, V, T> extends CommandOutput<K, V, T> {
  private final List<Consumer<CommandOutput<?, ?, ?>>> steps = new ArrayList<>();
  private boolean hasValue;
  private boolean isError;

  @SuppressWarnings("unchecked") // Nothing is decoded with this codec.
  RecordedReply() {
    super((RedisCodec<K, V>) ByteArrayCodec.INSTANCE, null);
  }

  void replayTo(CommandOutput<?, ?, ?> target) {
    steps.forEach(step -> step.accept(target));
  }

  /** Returns null for a reply without a value, and an exception for an error. */
  @Nullable Object summary() {
    if (isError) {
      return new JedisDataException(getError());
    }
    return hasValue ? this : null;
  }

  /** Returns the reply with byte arrays for its strings, or an exception for an error. */
  @Nullable Object decoded() {
    if (isError) {
      return summary();
    }
    ObjectOutput<byte[], byte[]> decoded = new ObjectOutput<>(ByteArrayCodec.INSTANCE);
    replayTo(decoded);
    return decoded.get();
  }

  private void value(Consumer<CommandOutput<?, ?, ?>> step) {
    hasValue = true;
    steps.add(step);
  }

  /** Lettuce reuses the buffer for the next value. */
  private void bytes(
      @Nullable ByteBuffer bytes, BiConsumer<CommandOutput<?, ?, ?>, @Nullable ByteBuffer> step) {
    if (bytes == null) {
      steps.add(target -> step.accept(target, null));
    } else {
      byte[] copy = new byte[bytes.remaining()];
      bytes.duplicate().get(copy);
      value(target -> step.accept(target, ByteBuffer.wrap(copy)));
    }
  }

  @Override
  public void set(@Nullable ByteBuffer bytes) {
    bytes(bytes, CommandOutput::set);
  }

  @Override
  public void setSingle(@Nullable ByteBuffer bytes) {
    bytes(bytes, CommandOutput::setSingle);
  }

  @Override
  public void setBigNumber(@Nullable ByteBuffer bytes) {
    bytes(bytes, CommandOutput::setBigNumber);
  }

  @Override
  public void set(long number) {
    value(target -> target.set(number));
  }

  @Override
  public void set(double number) {
    value(target -> target.set(number));
  }

  @Override
  public void set(boolean truth) {
    value(target -> target.set(truth));
  }

  @Override
  public void setError(ByteBuffer text) {
    isError |= steps.isEmpty(); // An error within a script's array is one of its values.
    bytes(text, CommandOutput::setError);
    super.setError(text);
  }

  @Override
  public void complete(int depth) {
    steps.add(target -> target.complete(depth));
  }

  @Override
  public void multiArray(int count) {
    steps.add(target -> target.multiArray(count));
  }

  @Override
  public void multiMap(int count) {
    steps.add(target -> target.multiMap(count));
  }

  @Override
  public void multiSet(int count) {
    steps.add(target -> target.multiSet(count));
  }
}
