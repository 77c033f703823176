package io.github.jedisfailover.internal.source;

import io.github.jedisfailover.internal.monitor.embedded.LocalVoterStatus;
import io.github.jedisfailover.internal.source.lease.VoterWord;

/** For the simulation, which has cores and no runtime around them. */
public final class OwnWords {
  private OwnWords() {}

  /** What a client makes of it. */
  public static VoterWord of(LocalVoterStatus stand) {
    return FellowVoter.word(stand);
  }
}
