package io.github.jedisfailover.model;

/**
 * Which client leads node election in a phase, and what happens to it besides the {@link Fault}.
 *
 * @param delayMillis how long after the beginning of the phase's fault the leader fails; 0 for just
 *     before it
 */
record LeaderFault(Kind kind, int delayMillis) {
  static final LeaderFault NONE = new LeaderFault(Kind.NONE, 0);

  enum Kind {
    /** The lead stays where it is. */
    NONE,
    /** The client under test leads, so a pause of its JVM freezes the leader. */
    APPLICATION_LEADS,
    /** Another client leads, and is closed. */
    CLOSED,
    /** Another JVM leads, is stopped until it has been replaced, and then resumes. */
    FROZEN
  }

  static LeaderFault draw(Draw draw) {
    Kind kind =
        draw.oneOf(
            Kind.NONE,
            Kind.APPLICATION_LEADS,
            Kind.APPLICATION_LEADS,
            Kind.CLOSED,
            Kind.CLOSED,
            Kind.FROZEN);
    boolean fails = kind == Kind.CLOSED || kind == Kind.FROZEN;
    return new LeaderFault(kind, fails && draw.percent(50) ? draw.magnitude(1, 1500) : 0);
  }
}
