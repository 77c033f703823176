package io.github.jedisfailover.health;

/** How a client is, the worst last. */
public enum HealthStatus {
  /** There is a master, a replica that could take its place, and voters enough to decide on it. */
  UP,
  /**
   * Calls are served, but the next fault may not be survived: no fit replica, or a voter that does
   * not answer or gives no vote. Also for the first 0.5 s without a master (3 s at startup).
   */
  DEGRADED,
  /**
   * No master accepts this client's connections and writes; reads of replicas may still be served.
   */
  DOWN
}
