package io.github.jedisfailover.internal.discovery;

import io.github.jedisfailover.internal.discovery.embedded.EmbeddedLeaseVoter;
import io.github.jedisfailover.internal.discovery.lease.VoterStatus;
import io.github.jedisfailover.internal.monitor.embedded.LocalVoterStatus;

/** For the simulation, which has cores and no runtime around them. */
public final class OwnWords {
  private OwnWords() {}

  /** What a client makes of it. */
  public static VoterStatus of(LocalVoterStatus stand) {
    return EmbeddedLeaseVoter.status(stand);
  }
}
