package io.github.jedisfailover.internal.monitor.election.leader;

import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.election.context.Context;
import io.github.jedisfailover.internal.monitor.election.context.NodeChannel;
import io.github.jedisfailover.internal.monitor.election.message.ElectionInput;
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
 * such a name, and then reads the register again. Only that read counts. Of two participants, the
 * later one to list sees the other. So at most one connection is left, and whatever succeeds on it
 * precedes the next leader's first read.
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

    /** The process at this address is not a node of the group. */
    default void rejected(NodeAddress node, String reason) {}

    /** The owner's other seizures. */
    Collection<Seizure> seizures();

    void lost(Seizure seizure, ElectionInput.LinkLost loss);
  }

  /** By how many characters a register can grow during a failover, with its stored promotions. */
  static final int FAILOVER_GROWTH = 150;

  final NodeChannel channel;
  private final Context context;
  private Owner owner;
  private @Nullable NodeReport report;
  private @Nullable ConfigFile file;
  private Seizure carrier = this;
  private long clientId;

  Seizure(Context context, NodeAddress node, Owner owner) {
    this.context = context;
    this.owner = owner;
    channel = context.connect(node, context.dialAddress(node), this::lost);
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
      read.ifPresent(node -> context.routes().saw(node.at(channel.route())));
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
    if (isAlias()) {
      admit(report);
    } else {
      channel.send(
          List.of(
              List.of("CLIENT", "SETNAME", LeaderConnection.NAME + owner.rank()),
              NodeReport.CLIENT_ID,
              List.of("CLIENT", "LIST", "TYPE", "normal")),
          this::closeOthers);
    }
  }

  /** Returns whether the process may be a node of the group, and otherwise leaves it alone. */
  private boolean admit(NodeReport node) {
    report = node;
    context.routes().saw(node.at(channel.route()));
    String rejection = context.routes().map().whyRejected(channel.route());
    if (rejection.isEmpty()) {
      channel.markIdentified();
      return true;
    }
    owner.rejected(channel.node(), rejection);
    channel.fail(rejection);
    context.routes().saw(node.at(channel.route()));
    return false;
  }

  private void closeOthers(List<Object> replies) {
    if (!NodeChannel.error(replies).isEmpty()
        || !(replies.get(1) instanceof Long id)
        || !(replies.get(2) instanceof String clients)) {
      channel.fail("it rejects CLIENT: " + NodeChannel.error(replies));
      return;
    }
    clientId = id;
    if (!admit(report().withLocal(clients, id))) {
      return;
    }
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
      file = new ConfigFile(context, channel, report);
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
    return carrier.file != null && carrier.channel.isOpen() && channel.isOpen();
  }

  /** What the node held when it was seized. */
  NodeReport report() {
    NodeReport read = Objects.requireNonNull(carrier.report);
    return isAlias() ? read.at(channel.node()) : read;
  }

  /** Available once the node is seized. */
  ConfigFile file() {
    return Objects.requireNonNull(carrier.file);
  }

  /** Takes over the operator's words from a later read of the setting. */
  void reread(String setting) {
    report = report().with(setting);
  }

  /**
   * Writes the register, and returns the value.
   *
   * @param runId the node's run ID, or the register's previous one to keep it invalid
   * @param label the node ID; empty to keep the label that the node has
   * @param history the text of the history; {@code null} to keep the one that the node has
   * @param callback receives the error, which is empty if the node has stored the value
   */
  String write(
      String runId,
      long term,
      @Nullable ElectionRecord record,
      String label,
      @Nullable String history,
      Consumer<String> callback) {
    Register register = register(runId, term, record, label);
    if (!hasRoomFor(register)) {
      register = register.withLabel("");
    }
    Register whole = history == null ? register : register.withHistory(history);
    register = !report().info().isRedis6() && fits(whole) ? whole : register.withHistory("");
    register = file().withProof(register, this::fits);
    String value = register.text();
    context
        .routes()
        .saw(new NodeReport(channel.route(), report().info(), register, report().local()));
    if (value.length() > report().maxLength()) {
      callback.accept(
          "ERR the value has more than %d characters, the limit for this version of Redis. Upgrade to Redis 7 or later, or use fewer replicas"
              .formatted(report().maxLength()));
    } else {
      file().store(register, value, callback);
    }
    return value;
  }

  Register register(String runId, long term, @Nullable ElectionRecord record, String label) {
    Register found = report().register();
    ElectionRecord before = found.record();
    boolean keeps =
        label.isEmpty()
            && before != null
            && record != null
            && before.groupId().equals(record.groupId());
    return new Register(
            Register.Kind.READABLE, found.operatorWords(), runId, clientId, term, record)
        .withLabel(keeps ? found.label() : label);
  }

  /** Whether the node could also store the records of a failover. The history can be left out. */
  boolean hasRoomFor(Register register) {
    return fits(register.withHistory(""));
  }

  private boolean fits(Register register) {
    return register.text().length() + FAILOVER_GROWTH <= report().maxLength();
  }

  /** Removes the register, the label and the history, so that the node can join another group. */
  void erase() {
    String words = report().register().withLabel("").withHistory("").operatorWords();
    file().overwritten(Register.parse(words));
    channel.send(List.of(List.of("CONFIG", "SET", Register.SETTING, words)), replies -> {});
  }
}
