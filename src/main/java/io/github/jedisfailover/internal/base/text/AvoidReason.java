package io.github.jedisfailover.internal.base.text;

import io.github.jedisfailover.topology.NodeRole;
import java.util.Arrays;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * Why reads use a replica only as their last choice, although its link is up, or why a master needs
 * an operator. If several reasons apply, the first one is reported.
 */
@NullMarked
public enum AvoidReason {
  DIVERGED(
      "diverged",
      "has rejected a replicated command, so its data may differ from the master's",
      "First find the command in its log, after '== CRITICAL =='. Only if the error was harmless, run CONFIG RESETSTAT on it. Otherwise correct its configuration, and force a full synchronization, which replaces its data with the master's: stop it, delete its RDB and AOF files, and start it. A plain restart keeps the wrong data"),
  /** Changes no route. Earlier releases ignore its word. */
  DIVERGED_MASTER(
      "diverged-master",
      "rejected a replicated command while it was a replica, so its data may differ from what clients have written",
      "First find the command in its log, after '== CRITICAL =='. Unless the error was harmless, correct its configuration and repair the affected keys through the master. Then run CONFIG RESETSTAT on it"),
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

  public boolean appliesTo(NodeRole role) {
    return role == (this == DIVERGED_MASTER ? NodeRole.MASTER : NodeRole.REPLICA);
  }

  /** The cause, to follow the replica's address. */
  public String cause() {
    return cause;
  }

  /** The cause and the effect, to follow the node's address. */
  public String problem() {
    return this == DIVERGED_MASTER ? cause : cause + ". It serves reads only if no other node can";
  }

  public String fix() {
    return fix;
  }

  /** The cause, the effect and the fix, to follow the node's address. */
  public String explanation() {
    return problem() + ". " + fix;
  }
}
