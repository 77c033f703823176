package io.github.jedisfailover.model;

/**
 * One period of load with one fault. The data are checked and deleted after each phase, while the
 * client and its connections live on.
 *
 * @param whileIdle whether the fault comes and goes before the load, unseen by any call
 * @param leadSteps how many steps succeed before the fault begins
 * @param millis how long the fault lasts, if it has a duration
 * @param interrupts whether the calling threads are interrupted at random moments
 * @param dropsConnections whether the servers close some of the client's connections after the
 *     fault
 */
record Phase(
    int number,
    Fault fault,
    Load load,
    boolean whileIdle,
    int leadSteps,
    int millis,
    boolean interrupts,
    boolean dropsConnections,
    LeaderFault leader) {

  /** The kinds of steps that the threads prefer. */
  enum Load {
    /** Each thread draws its own mix. */
    MIXED,
    /** All threads send mostly small single writes. */
    SMALL_WRITES,
    /** Every third thread sends mostly large pipelines, and the others small single writes. */
    BULK_BESIDE_SMALL_WRITES
  }

  Phase withInterrupts() {
    return new Phase(
        number, fault, load, whileIdle, leadSteps, millis, true, dropsConnections, leader);
  }

  static Phase draw(int number, Setup setup, Draw draw) {
    Fault fault = draw.from(Fault.possibleIn(setup));
    int millis =
        switch (fault) {
          case DEMOTE_AND_PROMOTE -> draw.oneOf(0, 0, 20, 300);
          case REPLICATION_LAG, REVERSE_REPLICATION, PROMOTE_REPLICA -> draw.between(100, 600);
          // These last less than the socket timeout, longer than it, or longer than the call
          // timeout.
          case FREEZE_MASTER, FREEZE_REPLICAS, PAUSE_JVM, PARTITION_MASTER ->
              draw.oneOf(300, 1100, 1100, 3300);
          default -> 0;
        };
    return new Phase(
        number,
        fault,
        draw.oneOf(Load.MIXED, Load.MIXED, Load.SMALL_WRITES, Load.BULK_BESIDE_SMALL_WRITES),
        draw.percent(25) && number > 0 && fault.changesRoles() && setup.hasFaults(),
        draw.magnitude(3, 100),
        millis,
        draw.percent(35) && setup.hasFaults(),
        draw.percent(50) && setup.hasFaults(),
        setup.discovery() == Setup.Discovery.NODE_ELECTION
            ? LeaderFault.draw(draw)
            : LeaderFault.NONE);
  }
}
