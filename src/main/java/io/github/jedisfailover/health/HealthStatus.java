package io.github.jedisfailover.health;

/** How a client is, the worst last. */
public enum HealthStatus {
  /** The master is available and could be replaced, or the single configured server responds. */
  UP,
  /**
   * The next failure may cause an outage, for example because a replica is down, no failover is
   * possible, or the master rejects new connections, or writes with {@code OOM} or {@code MISCONF}.
   * Also for the first 0.5 s without a master (3 s at startup).
   */
  DEGRADED,
  /**
   * No master accepts this client's connections and writes; reads of replicas may still be served.
   */
  DOWN
}
