package io.github.jedisfailover.internal.discovery;

import io.github.jedisfailover.internal.discovery.embedded.EmbeddedLeaseVoter;
import io.github.jedisfailover.internal.discovery.lease.VoterStatus;
import io.github.jedisfailover.internal.monitor.embedded.LocalVoterStatus;

/** Exposes the status conversion to the simulation, which runs cores without their runtime. */
public final class LocalVoterStatuses {
  private LocalVoterStatuses() {}

  /** Returns the status of an embedded monitor as a client sees it. */
  public static VoterStatus of(LocalVoterStatus stand) {
    return EmbeddedLeaseVoter.status(stand);
  }
}
