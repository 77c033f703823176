package io.github.jedisfailover.matrix;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A row of the matrix keeps time-sensitive tests apart from those that run under load. */
class RowTest {
  private static final String QUEUE =
      "io.github.jedisfailover.acceptance.durability.DurableQueueIT";

  @Test
  void aTestTaggedAloneRunsOnlyInTheTimeSensitiveRow() {
    Row row = row(QUEUE + "#aWriteAtMaxmemoryWaitsForOneTimeout");
    assertThat(row.hasTests()).isFalse();
    assertThat(row.timeSensitive().hasTests()).isTrue();
  }

  @Test
  void otherTestsNeedNoTimeSensitiveRow() {
    Row row = row(EachClientTypeIT.class.getName());
    assertThat(row.hasTests()).isTrue();
    assertThat(row.timeSensitive().hasTests()).isFalse();
  }

  private static Row row(String test) {
    return new Row(new Server("Redis", Optional.empty(), "absent"), "", "core", List.of(test));
  }
}
