package io.github.jedisfailover.internal.client.pool.multiplex;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.client.pool.multiplex.SharedCall.State;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Protocol;

/** Tests the limits of the queue. */
class CallQueueTest {
  private static final CommandArguments ANY = new CommandArguments(Protocol.Command.PING);

  private final CallQueue queue = new CallQueue(new InFlightLimits(2, 1, 0), MonotonicClock.SYSTEM);

  private SharedCall offer(int bytes, boolean writes) {
    SharedCall call = new SharedCall(ANY, bytes, writes, 0);
    queue.offer(call);
    return call;
  }

  private List<SharedCall> takeAll() {
    return Stream.generate(queue::take).takeWhile(Objects::nonNull).toList();
  }

  @ParameterizedTest
  @ValueSource(ints = {10, 8_192})
  void rejectsCallsWhileFullAndAcceptsThemOnceThereIsSpace(int bytes) {
    int room = Math.min(CallQueue.MOST_CALLS, CallQueue.MOST_BYTES / bytes);
    IntStream.range(0, room).forEach(i -> offer(bytes, false));

    assertThat(offer(bytes, false).state()).isEqualTo(State.REFUSED);
    assertThat(queue.waiting()).isEqualTo(room);
    queue.take();
    assertThat(offer(bytes, false).state()).isEqualTo(State.QUEUED);
  }

  @Test
  void failsItsCallsEvenIfNoExceptionCanBeCreated() {
    SharedCall call = offer(10, true);
    queue.take();
    Error exhausting =
        new OutOfMemoryError() {
          @Override
          public String toString() {
            throw new OutOfMemoryError("while the cause is wrapped");
          }
        };

    queue.failAfter(exhausting);

    assertThat(call.state()).isEqualTo(State.CUT);
    assertThat(queue.oldestSent()).as("the call that a reader would serve").isNull();
  }

  @Test
  void limitsWritesInFlightWithoutBlockingReads() {
    SharedCall first = offer(10, true);
    SharedCall second = offer(10, true);
    SharedCall third = offer(10, true);
    SharedCall read = offer(10, false);

    assertThat(takeAll()).containsExactly(first, read, second);
    assertThat(queue.hasNext()).isFalse();
    queue.answered();
    assertThat(takeAll()).containsExactly(third);
  }

  @Test
  void limitsBytesInFlightToTheWindowSize() {
    IntStream.range(0, 100).forEach(i -> offer(CallQueue.WINDOW_BYTES / 8, false));

    assertThat(takeAll()).hasSize(8);
  }

  @Test
  void sendsNoFurtherWriteWhileAReplyIsOverdue() {
    offer(10, true);
    queue.take().sentAt = 100;
    SharedCall second = offer(10, true);

    queue.holdIfLate(99);
    assertThat(queue.hasNext()).isTrue();
    queue.holdIfLate(101);
    assertThat(takeAll()).isEmpty();
    queue.answered();
    assertThat(takeAll()).containsExactly(second);
  }
}
