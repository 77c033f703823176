package io.github.jedisfailover.internal.base.text;

import org.jspecify.annotations.NullMarked;

/**
 * The meaning of a monitor's remark, as {@link ReadinessFields#parse} reads it.
 *
 * @param node the address of the node that is outside the group; empty for other problems
 * @param text the sentence that states the problem
 * @param remedy the sentences that state the fix; empty if there are none
 */
@NullMarked
public record Problem(Kind kind, String node, String text, String remedy) {
  /** Other versions recognize a kind by its phrase, so the phrases must not change. */
  public enum Kind {
    CLIENTS_WAIT("Clients wait because "),
    TOO_FEW_VOTERS(": no failover possible"),
    LEFT_OUT(" is not made a replica because "),
    SECOND_MASTER(" is a second master"),
    UNMANAGED(" is not managed, because "),
    STREAM_READER(" reads the master's replication stream but is not a reachable Redis server"),
    OTHER("");

    public final String phrase;

    Kind(String phrase) {
      this.phrase = phrase;
    }

    /** Begins a remark about a node that is outside the group. */
    public String about(Object node) {
      return "Node " + node + phrase;
    }
  }
}
