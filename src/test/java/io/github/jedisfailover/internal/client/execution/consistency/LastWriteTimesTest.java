package io.github.jedisfailover.internal.client.execution.consistency;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class LastWriteTimesTest {
  private static final int KEY = "key".hashCode();
  private static final int THREAD = 17;

  private final LastWriteTimes moments = new LastWriteTimes();

  @Test
  void allTimestampsAreInitiallyNever() {
    assertThat(moments.lastChange(KEY)).isEqualTo(LastWriteTimes.NEVER);
    assertThat(moments.lastChange()).isEqualTo(LastWriteTimes.NEVER);
    assertThat(moments.seenBy(THREAD)).isEqualTo(LastWriteTimes.NEVER);
  }

  /** Concurrent threads may record their timestamps out of order. */
  @Test
  void keepsTheLaterTimestampEvenIfTheClockWrapsAround() {
    moments.changed(KEY, Long.MIN_VALUE + 5);
    moments.changed(KEY, Long.MAX_VALUE - 5);
    assertThat(moments.lastChange(KEY)).isEqualTo(Long.MIN_VALUE + 5);
  }

  /** Zero represents {@code NEVER}, but it is also a valid clock reading. */
  @Test
  void aTimestampOfZeroIsNotMistakenForNever() {
    moments.changed(KEY, 0);
    assertThat(moments.lastChange(KEY)).isNotEqualTo(LastWriteTimes.NEVER);
  }

  @Test
  void aMessageAppliesToAllThreadsAndAMasterAccessOnlyToItsOwn() {
    moments.wasAtMaster(THREAD, 10);
    assertThat(moments.seenBy(THREAD)).isEqualTo(10);
    assertThat(moments.seenBy(THREAD + 1)).isEqualTo(LastWriteTimes.NEVER);
    moments.messageReceived(20);
    assertThat(moments.seenBy(THREAD)).isEqualTo(20);
    assertThat(moments.seenBy(THREAD + 1)).isEqualTo(20);
  }

  @Test
  void mergingKeepsTheLatestTimestamps() {
    LastWriteTimes other = new LastWriteTimes();
    other.changed(KEY, 30);
    other.changedAnything(30);
    moments.changed(KEY, 20);
    moments.wasAtMaster(THREAD, 25);
    moments.add(other);
    assertThat(moments.lastChange(KEY)).isEqualTo(30);
    assertThat(moments.lastChange()).isEqualTo(30);
    assertThat(moments.seenBy(THREAD)).isEqualTo(25);
  }
}
