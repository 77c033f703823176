package io.github.jedisfailover.internal.client.execution.consistency;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.client.execution.consistency.ReadChecks.Check;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@NullMarked
class ReadChecksTest {
  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          # the read,                    before, after,  limits silence
          plain,                         NONE,   NONE,   false
          mayLeave,                      NONE,   NONE,   true
          mayLeave slow,                 NONE,   NONE,   false
          mayLeave offset,               OFFSET, NONE,   true
          mayLeave offset slow,          OFFSET, NONE,   false
          offset,                        OFFSET, NONE,   true
          role,                          ROLE,   NONE,   true
          role offset,                   ROLE,   OFFSET, true
          role offset slow,              ROLE,   OFFSET, false
          monotonic,                     NONE,   OFFSET, false
          monotonic mayLeave,            NONE,   OFFSET, true
          monotonic mayLeave offset,     NONE,   OFFSET, true
          monotonic mayLeave slow,       NONE,   OFFSET, false
          monotonic role,                ROLE,   OFFSET, true
          """)
  void atTheMaster(String read, Check before, Check after, boolean limitsSilence) {
    ReadChecks checks =
        ReadChecks.atMaster(
            read.contains("monotonic"),
            read.contains("offset"),
            read.contains("role"),
            read.contains("mayLeave"),
            read.contains("slow"));

    assertThat(checks).isEqualTo(new ReadChecks(before, after, limitsSilence));
  }
}
