package io.github.jedisfailover.internal.client.execution.durability;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.client.lag.Position;
import io.github.jedisfailover.internal.client.lag.Progress;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A demoted master reports the offset 1 once it cannot resume, and every replica has that. */
class ResynchronizingMasterTest {
  @ParameterizedTest
  @EnumSource(names = {"SYNCING", "CUT_OFF"})
  void anOffsetThatWasResetDoesNotStandForTheMastersWrites(Progress.Kind kind) {
    assertThat(positionOf(kind, 1)).isNull();
  }

  @Test
  void aDemotedMasterThatKeepsItsDataReportsTheEndOfItsWrites() {
    assertThat(positionOf(Progress.Kind.CUT_OFF, 900)).isEqualTo(new Position("old", 900));
  }

  private static Position positionOf(Progress.Kind kind, long offset) {
    return MasterOffset.of(new Progress(kind, new Position("old", offset), "", -1), false)
        .position();
  }
}
