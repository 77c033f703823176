package io.github.jedisfailover.model;

/** Holds the models that the threads of a phase share, and the means to measure and to report. */
record PhaseModel(
    Guarantees guarantees,
    Violations violations,
    Stalls stalls,
    Deliveries deliveries,
    CacheProbe cache,
    CacheAudit cacheAudit,
    SharedCounter counter,
    SharedQueue queue) {

  PhaseModel(
      Guarantees guarantees,
      Violations violations,
      Stalls stalls,
      Deliveries deliveries,
      CacheProbe cache,
      CacheAudit cacheAudit) {
    this(
        guarantees,
        violations,
        stalls,
        deliveries,
        cache,
        cacheAudit,
        new SharedCounter(guarantees, violations),
        new SharedQueue(guarantees, violations));
  }

  void audit(Snapshot data) {
    int phase = guarantees.phase().number();
    counter.audit(data.content(Family.SHARED_COUNTER.keyPrefix(phase)));
    queue.audit(data.content(Family.SHARED_QUEUE.keyPrefix(phase)));
    deliveries.audit(guarantees, violations);
  }
}
