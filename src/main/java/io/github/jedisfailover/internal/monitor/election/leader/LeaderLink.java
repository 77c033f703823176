package io.github.jedisfailover.internal.monitor.election.leader;

import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import io.github.jedisfailover.internal.monitor.election.context.Context;
import io.github.jedisfailover.internal.monitor.election.context.KeyspaceEventsWarning;
import io.github.jedisfailover.internal.monitor.election.message.ElectionInput;
import io.github.jedisfailover.internal.monitor.election.register.ElectionChannels;
import io.github.jedisfailover.internal.monitor.election.register.ElectionRecord;
import io.github.jedisfailover.internal.monitor.election.register.LabelledNode;
import io.github.jedisfailover.internal.monitor.election.register.NodeReport;
import io.github.jedisfailover.internal.monitor.election.register.Register;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The leader's connection to one address: seizes it again after a loss, and writes its register.
 */
@NullMarked
final class LeaderLink {
  private static final long RETRY_MILLIS = 100;
  private static final long CHECK_MILLIS = 1_000;

  /** While a script prevents the seizure, these attempts take the place of pings. */
  private static final long BUSY_RETRY_MILLIS = 250;

  /** A promoted node saves its role with the commit that follows, or else after this time. */
  private static final long REWRITE_DELAY_MILLIS = 50;

  /** A seized node joins after the next commit, which proves that no later leader exists. */
  enum State {
    SEIZING,
    JOINING,
    JOINED
  }

  final NodeAddress address;
  @Nullable Seizure seizure;
  State state = State.SEIZING;

  /** Why the node takes no part in commits; empty if it does, or has not been tried yet. */
  String problem = "";

  /** Why the last connection had to leave the node's register alone; otherwise empty. */
  String foreign = "";

  /** Whether the node has closed the last connection. */
  boolean closedByNode;

  /** Whether the last attempt to connect was refused. */
  private boolean refuses;

  /** The last reply to {@link ElectionChannels#COUNT_SUBSCRIBERS}. */
  Object subscribers = List.of();

  /** The last reply to {@link KeyspaceEventsWarning#READ}. */
  Object keyspaceEvents = List.of();

  /** The node ID that this leader writes; empty until the process is recorded. */
  String label = "";

  NamedWishes names;

  private final Context context;

  /** When the next attempt to connect is due, or when the current one began. */
  private long connectAt;

  private int failures;
  private long stored = -1;
  private String written = "";
  private String writtenHistory = "";

  /** The entries in the last write; {@code null} if the node does not have that write. */
  private @Nullable List<LabelledNode> writtenLabels;

  /** How often another client was seen to have changed the setting. */
  private int changes;

  private long writeAt;
  private long checkAt;
  private long rewriteAt = Long.MAX_VALUE;

  LeaderLink(Context context, NodeAddress address) {
    this.context = context;
    this.address = address;
    names = new NamedWishes(context);
    connectAt = context.now();
    writeAt = context.now();
    checkAt = context.now();
  }

  boolean isJoined() {
    return state == State.JOINED;
  }

  Seizure seizure() {
    return Objects.requireNonNull(seizure);
  }

  /** Whether the node might reject the records of a failover because of their length. */
  boolean isNearlyFull() {
    return isJoined()
        && written.length() + Seizure.FAILOVER_GROWTH > seizure().report().maxLength();
  }

  boolean hasRoomFor(ElectionRecord record) {
    return seizure()
        .hasRoomFor(seizure().register(seizure().report().runId(), record.term(), record, label));
  }

  boolean hasStored(ElectionRecord record) {
    return stored >= record.sequence();
  }

  /**
   * The core detects a crash by a closed connection and two refused ones. The first attempts follow
   * each other closely until it has that evidence, and later ones would only delay the failover.
   */
  void lost(ElectionInput.LinkLost loss) {
    failures = isJoined() ? 0 : failures + 1;
    boolean refused = loss.sign() == CoreInput.LinkDown.Sign.REFUSED;
    if (loss.sign() == CoreInput.LinkDown.Sign.BUSY) {
      connectAt = context.now() + BUSY_RETRY_MILLIS;
    } else if (failures >= CoreInput.LinkDown.SOON || refused && refuses) {
      connectAt =
          context.now()
              + (refused || loss.sign() == CoreInput.LinkDown.Sign.CLOSED
                  ? RETRY_MILLIS
                  : CHECK_MILLIS);
    } else if (failures > 0 && !refused) {
      connectAt += CoreInput.LinkDown.SOON_MILLIS;
    }
    seizure = null;
    state = State.SEIZING;
    problem = loss.reason();
    foreign = problem.equals(foreign) ? foreign : "";
    refuses = refused;
    closedByNode = loss.sign() == CoreInput.LinkDown.Sign.CLOSED;
    subscribers = List.of();
    names = new NamedWishes(context);
    keyspaceEvents = List.of();
    label = "";
    stored = -1;
    written = "";
    writtenLabels = null;
    writeAt = context.now();
    checkAt = context.now();
  }

  void advance(Seizure.Owner owner) {
    if (seizure == null && context.isDue(connectAt)) {
      connectAt = context.now();
      seizure = new Seizure(context, address, owner);
    }
    if (!isJoined() || seizure().isAlias()) {
      return;
    }
    if (context.isDue(rewriteAt)) {
      rewrite();
    }
    if (context.isDue(checkAt)) {
      checkAt = Long.MAX_VALUE;
      Consumer<Object> comparison = comparison();
      seizure()
          .channel
          .send(
              List.of(
                  NodeReport.READ, ElectionChannels.COUNT_SUBSCRIBERS, KeyspaceEventsWarning.READ),
              replies -> {
                checkAt = context.now() + CHECK_MILLIS;
                subscribers = replies.get(1);
                names.check(seizure().channel, subscribers);
                keyspaceEvents = replies.get(2);
                comparison.accept(replies.get(0));
              });
    }
  }

  /** Takes the reply to the next read. An operator or a tool may have overwritten the setting. */
  private Consumer<Object> comparison() {
    String expected = written;
    int known = changes;
    return reply ->
        NodeReport.setting(reply)
            .filter(value -> !value.equals(expected) && changes == known)
            .ifPresent(
                value -> {
                  seizure().reread(value);
                  if (!expected.isEmpty()) {
                    restore();
                  }
                });
  }

  private void restore() {
    changes++;
    seizure().file().overwritten(seizure().report().register());
    stored = -1;
    writtenLabels = null;
    context.log(
        CoreAction.Level.WARNING,
        "Another client has changed '%s' on %s. The election state is restored. Exclude this setting from configuration tools"
            .formatted(Register.SETTING, address));
  }

  /**
   * Sends the record unless the node has it. At most one write is in flight.
   *
   * @param saves whether the node saves its role and register even if the commit needs no rewrite
   */
  void write(ElectionRecord record, String history, boolean saves) {
    if (hasStored(record) || !context.isDue(writeAt)) {
      return;
    }
    send(record, history, writtenLabels != null && !writtenLabels.equals(record.labels()));
    if (saves) {
      rewriteAt = Long.MAX_VALUE;
      seizure().file().saveLastWrite();
    }
  }

  /** Writes the record that the node already has again, if its proof of a rewrite has changed. */
  void updateProof(ElectionRecord committed) {
    if (seizure().file().hasOutdatedProof() && context.isDue(writeAt)) {
      send(committed, writtenHistory, true);
    }
  }

  /**
   * @param rereads whether the write is not urgent, and must not erase words that were added since
   *     the last check
   */
  private void send(ElectionRecord record, String history, boolean rereads) {
    writeAt = Long.MAX_VALUE;
    if (rereads) {
      Consumer<Object> comparison = comparison();
      seizure()
          .channel
          .send(List.of(NodeReport.READ), replies -> comparison.accept(replies.get(0)));
    }
    writtenLabels = record.labels();
    writtenHistory = history;
    int known = changes;
    written =
        seizure()
            .write(
                seizure().report().runId(),
                record.term(),
                record,
                label,
                history,
                error -> {
                  stored = error.isEmpty() && changes == known ? record.sequence() : stored;
                  written = error.isEmpty() ? written : "";
                  problem = error.isEmpty() ? "" : "it rejects the election state: " + error;
                  writeAt = context.now() + (error.isEmpty() ? 0 : RETRY_MILLIS);
                });
  }

  /** Saves the role of a promoted node that stores no register, unless that has been done. */
  void savePromotion() {
    if (rewriteAt != Long.MAX_VALUE) {
      rewrite();
    }
  }

  private void rewrite() {
    rewriteAt = Long.MAX_VALUE;
    seizure().file().rewrite();
  }

  void erase() {
    written = "";
    seizure().erase();
  }

  void execute(CoreAction.ToLink action) {
    if (action instanceof CoreAction.Reconnect) {
      seizure().channel.fail("it seems to have restarted", CoreInput.LinkDown.Sign.NONE);
      return;
    }
    seizure().channel.execute(action);
    if (action instanceof CoreAction.MakeMaster) {
      rewriteAt = context.now() + REWRITE_DELAY_MILLIS;
      seizure().file().noteRoleSent(true);
    } else if (action instanceof CoreAction.MakeReplicaOf
        || action instanceof CoreAction.StepDown) {
      seizure().file().noteRoleSent(false);
    } else if (action instanceof CoreAction.Follow follow
        && !follow.master().equals(CoreAction.Detach.NOBODY)) {
      rewrite(); // A node that started without a role may have no election state in its file.
    }
  }
}
