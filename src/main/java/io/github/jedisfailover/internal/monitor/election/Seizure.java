package io.github.jedisfailover.internal.monitor.election;

import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.election.register.ElectionRecord;
import io.github.jedisfailover.internal.monitor.election.register.LeaderConnection;
import io.github.jedisfailover.internal.monitor.election.register.NodeReport;
import io.github.jedisfailover.internal.monitor.election.register.Register;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Takes one node from all other participants, and is afterwards the only way to write to it.
 *
 * <p>The connection first names itself, then lists the connections, then closes the others with
 * such a name, and only then reads the register. Of two participants, the later one to list sees
 * the other. So at most one connection is left, and whatever succeeds on it precedes the next
 * leader's first read.
 */
@NullMarked
final class Seizure {
  /** Decides what happens to a seizure. */
  interface Owner {
    /** Orders competing candidates: the one with the lower rank proceeds. */
    String rank();

    /** Whether to close the connection of an active participant with a lower rank too. */
    boolean insists();

    /** Why the node must not be taken, by a read before the seizure; empty if it may be. */
    String objection(NodeReport node);

    /** The owner's other seizures. */
    Collection<Seizure> seizures();

    void lost(Seizure seizure, ElectionInput.LinkLost loss);
  }

  final NodeChannel channel;
  private final Context context;
  private Owner owner;
  private @Nullable NodeReport report;
  private Seizure carrier = this;
  private long clientId;
  private boolean seized;

  Seizure(Context context, NodeAddress node, Owner owner) {
    this.context = context;
    this.owner = owner;
    channel = context.connect(node, this::lost);
    channel.send(List.of(NodeReport.INFO, NodeReport.READ), this::identify);
  }

  /** A candidate hands its seizures to the leader that it becomes. */
  void handTo(Owner next) {
    owner = next;
  }

  private void lost(ElectionInput.LinkLost loss) {
    owner.lost(this, loss);
    for (Seizure other : List.copyOf(owner.seizures())) {
      if (other.carrier == this) {
        other.channel.fail(loss.reason(), loss.sign());
      }
    }
  }

  private void identify(List<Object> replies) {
    Optional<NodeReport> read = NodeReport.of(channel.node(), replies.get(0), replies.get(1));
    String objection =
        read.map(owner::objection)
            .orElseGet(() -> "it has no usable register " + NodeChannel.error(replies));
    if (read.isEmpty() || !objection.isEmpty()) {
      channel.fail(objection.strip());
      return;
    }
    for (Seizure other : owner.seizures()) {
      if (other.report != null
          && !other.isAlias()
          && other.channel.isOpen()
          && other.report.runId().equals(read.get().runId())) {
        carrier = other; // Seizing the same process again would close that connection.
      }
    }
    report = read.get();
    if (!isAlias()) {
      channel.send(
          List.of(
              List.of("CLIENT", "SETNAME", LeaderConnection.NAME + owner.rank()),
              List.of("CLIENT", "ID"),
              List.of("CLIENT", "LIST", "TYPE", "normal")),
          this::closeOthers);
    }
  }

  private void closeOthers(List<Object> replies) {
    if (!NodeChannel.error(replies).isEmpty()
        || !(replies.get(1) instanceof Long id)
        || !(replies.get(2) instanceof String clients)) {
      channel.fail("it rejects CLIENT: " + NodeChannel.error(replies));
      return;
    }
    clientId = id;
    List<List<String>> commands = new ArrayList<>();
    for (LeaderConnection other : LeaderConnection.in(clients)) {
      if (other.active() && other.rank().compareTo(owner.rank()) < 0 && !owner.insists()) {
        channel.fail("another participant is using it");
        return;
      }
      if (!other.id().equals(id.toString())) {
        commands.add(List.of("CLIENT", "KILL", "ID", other.id()));
      }
    }
    commands.add(NodeReport.READ);
    channel.send(commands, this::read);
  }

  private void read(List<Object> replies) {
    Optional<NodeReport> read =
        NodeReport.setting(replies.get(replies.size() - 1)).map(report()::with);
    String objection =
        read.isEmpty() || !NodeChannel.error(replies).isEmpty()
            ? "it cannot be taken over: " + NodeChannel.error(replies)
            : owner.objection(read.get());
    if (objection.isEmpty()) {
      report = read.orElseThrow();
      seized = true;
      if (report.register().kind() == Register.Kind.DAMAGED) {
        context.log(
            CoreAction.Level.WARNING,
            "The election state in '%s' of %s is damaged. It is ignored, and the leader overwrites it"
                .formatted(Register.SETTING, channel.node()));
      }
    } else {
      channel.fail(objection);
    }
  }

  /** Whether another address leads to the same process, and its connection is used instead. */
  boolean isAlias() {
    return carrier != this;
  }

  /** The seizure whose connection carries all commands for this address. */
  Seizure carrier() {
    return carrier;
  }

  boolean isSeized() {
    return carrier.seized && carrier.channel.isOpen() && channel.isOpen();
  }

  /** What the node held when it was seized. */
  NodeReport report() {
    NodeReport read = Objects.requireNonNull(carrier.report);
    return isAlias() ? new NodeReport(channel.node(), read.info(), read.register()) : read;
  }

  /** Takes over the operator's words from a later read of the setting. */
  void reread(String setting) {
    report = report().with(setting);
  }

  /**
   * Writes the register, and returns the value.
   *
   * @param runId the node's run ID, or the register's previous one to keep it invalid
   * @param callback receives the error, which is empty if the node has stored the value
   */
  String write(
      String runId, long term, @Nullable ElectionRecord record, Consumer<String> callback) {
    String value =
        new Register(
                Register.Kind.READABLE,
                report().register().operatorWords(),
                runId,
                clientId,
                term,
                record)
            .text();
    if (value.length() > report().maxLength()) {
      callback.accept(
          "ERR the value has more than %d characters, the limit for this version of Redis. Upgrade to Redis 7 or later, or use fewer replicas"
              .formatted(report().maxLength()));
    } else {
      channel.send(
          List.of(List.of("CONFIG", "SET", Register.SETTING, value)),
          replies -> callback.accept(NodeChannel.error(replies)));
    }
    return value;
  }

  /** Removes the register, so that the node can join another group. */
  void erase() {
    channel.send(
        List.of(List.of("CONFIG", "SET", Register.SETTING, report().register().operatorWords())),
        replies -> {});
  }
}
