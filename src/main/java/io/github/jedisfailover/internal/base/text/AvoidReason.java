package io.github.jedisfailover.internal.base.text;

import java.util.Arrays;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * Why reads use a replica only as their last choice, although its link is up. If several reasons
 * apply, the first one is reported.
 */
@NullMarked
public enum AvoidReason {
  DIVERGED(
      "diverged",
      "has rejected a replicated command, so its data differ from the master's",
      "Find the command in its log, and correct its configuration. Then force a full synchronization: stop it, delete its RDB and AOF files, and start it. A plain restart keeps the wrong data"),
  STALLED(
      "stalled",
      "has applied nothing of the replication stream for 5 s or more",
      "Check the network between it and the master, and whether CLIENT PAUSE or a slow command blocks it"),
  WRONG_CLOCK(
      "wrong-clock",
      "has a clock that differs from the master's by more than 5 s, so keys expire there at the wrong time",
      "Synchronize the clocks of both hosts, for example with NTP"),
  HIDDEN(
      "hidden",
      "has 'replica-announced no'",
      "If it should serve this client's reads, list it in 'nodes'");

  /** The field of {@code SENTINEL REPLICAS} in which a voter reports the reason to observers. */
  public static final String FIELD = "avoid-reads";

  private final String word;
  private final String cause;
  private final String fix;

  AvoidReason(String word, String cause, String fix) {
    this.word = word;
    this.cause = cause;
    this.fix = fix;
  }

  /** Empty for any other word, which a later release may send. */
  public static Optional<AvoidReason> of(String word) {
    return Arrays.stream(values()).filter(reason -> reason.word.equals(word)).findFirst();
  }

  /** Its name in heartbeats and in a voter's replies. */
  public String word() {
    return word;
  }

  /** Whether it needs an operator, as opposed to being an operator's choice. */
  public boolean isFault() {
    return this != HIDDEN;
  }

  /** The cause, to follow the replica's address. */
  public String cause() {
    return cause;
  }

  /** The cause, the effect and the fix, to follow the replica's address. */
  public String explanation() {
    return cause + ". It serves reads only if no other node can. " + fix;
  }
}
