package io.github.jedisfailover.internal.client.lag;

import io.github.jedisfailover.internal.base.text.NodeInfo;
import java.util.Optional;

/**
 * What a node says of its replication.
 *
 * @param kind what it is
 * @param position what it has run
 * @param former its earlier history, which this one continues; empty if there is none
 * @param formerUntil offset at which the earlier history ends, itself not included
 */
public record Progress(Kind kind, Position position, String former, long formerUntil) {
  /** What the node is at that moment. */
  public enum Kind {
    MASTER,
    /** A replica with its link up. */
    IN_STEP,
    /** A replica without a link, which keeps the data it has. */
    CUT_OFF,
    /** A replica that gets a new copy of all data. */
    SYNCING
  }

  /** Reads the section {@code replication} of INFO; empty if the server is older than Redis 4. */
  public static Optional<Progress> parse(String text) {
    return of(NodeInfo.parse(text));
  }

  /** As {@link #parse}, for a reply that is already parsed. */
  public static Optional<Progress> of(NodeInfo info) {
    if (info.history().isEmpty() || info.offset().isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        new Progress(
            kind(info),
            new Position(info.history(), info.offset().getAsLong()),
            info.formerHistory(),
            info.formerUntil().orElse(-1)));
  }

  private static Kind kind(NodeInfo info) {
    if (info.master()) {
      return Kind.MASTER;
    }
    if (info.syncing().orElse(true)) { // a read must not trust one that does not say
      return Kind.SYNCING;
    }
    return info.linkUp() ? Kind.IN_STEP : Kind.CUT_OFF;
  }

  /** Whether its offset describes its data. A replica reports 1 once it cannot resume. */
  public boolean hasPosition() {
    return kind != Kind.SYNCING && (kind != Kind.CUT_OFF || position.offset() != 1);
  }

  /** Whether this node has run all that the position stands for. */
  public boolean contains(Position wanted) {
    if (position.offset() < wanted.offset()) {
      return false;
    }
    // As masterTryPartialResync in Redis' replication.c: the end is the first offset not shared.
    return position.history().equals(wanted.history())
        || (former.equals(wanted.history()) && wanted.offset() < formerUntil);
  }
}
