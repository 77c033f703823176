package io.github.jedisfailover.internal.program.doctor;

import io.github.jedisfailover.internal.base.text.AvoidReason;
import io.github.jedisfailover.internal.monitor.core.message.Readiness;
import io.github.jedisfailover.internal.monitor.election.register.MasterHistory;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * What the nodes show of a group's node election.
 *
 * @param group the master name
 * @param stored the newest record; empty if no node has one
 * @param registers one for each node that has answered
 * @param missing the nodes for which an election waits; empty if one is possible, or if that is not
 *     known
 * @param participants how many clients listen for heartbeats; empty if that is not known
 * @param suspended whether Sentinels or voters manage the group, so that no client leads
 * @param rejected the commands that a node has rejected, each with the error
 */
@NullMarked
public record ElectionFacts(
    String group,
    Optional<Stored> stored,
    List<NodeRegister> registers,
    List<NodeAddress> missing,
    Leader leader,
    OptionalLong participants,
    boolean suspended,
    List<String> rejected) {

  /**
   * The content of a record, with the current address of each node whose host name has moved.
   *
   * @param committed whether a majority of the members has this master in a valid register
   * @param nodes the members, the master and all replicas
   * @param names the address of each node that the clients know by a host name
   * @param caughtUp the run IDs of the processes that count for {@code copies}
   * @param paused whether an operator has paused failovers
   * @param defersRewrite whether the leaders leave all configuration files unchanged for now
   */
  public record Stored(
      NodeAddress master,
      boolean committed,
      long epoch,
      long term,
      List<NodeAddress> members,
      List<NodeAddress> nodes,
      Map<NodeAddress, NodeAddress> names,
      Set<String> caughtUp,
      int copies,
      long downAfterMillis,
      boolean paused,
      boolean defersRewrite,
      MasterHistory history) {}

  /**
   * One node's register.
   *
   * @param host the node's IP address, so that two names of one host are recognized
   * @param whyForeign empty unless the state is {@link State#FOREIGN}
   * @param origin relevant only if the state is {@link State#FOREIGN}
   * @param saved whether the node's configuration file lets it vote after a restart
   */
  public record NodeRegister(
      NodeAddress node,
      String host,
      State state,
      String whyForeign,
      Origin origin,
      boolean saved) {}

  /** Where a node's election state comes from. */
  public enum Origin {
    THIS_GROUP,
    OTHER_GROUP,
    LATER_VERSION,
    NONE
  }

  /** The state of a register. */
  public enum State {
    VALID,
    /** It was written before the server restarted, and does not count towards a majority. */
    HINT,
    BLANK,
    DAMAGED,
    FOREIGN,
    UNKNOWN;

    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /**
   * The leader, and the remarks of its heartbeat.
   *
   * @param active empty if it is not known whether a client leads
   * @param address the source address of its connection to a node
   * @param settings its failover settings by property name, as far as they are known
   * @param verdicts about the nodes, by their current addresses
   */
  public record Leader(
      Optional<Boolean> active,
      Optional<String> address,
      List<String> obstacles,
      List<String> limits,
      Map<String, String> settings,
      Map<NodeAddress, AvoidReason> verdicts) {
    /** Without a heartbeat that has the settings, only the recorded {@code downAfter} is known. */
    public boolean hasAnnouncedSettings() {
      return settings.size() > 1;
    }
  }

  public List<NodeAddress> members() {
    return stored.map(Stored::members).orElse(List.of());
  }

  /** The leader's obstacles. The record shows a pause even if no client leads. */
  public List<String> obstacles() {
    boolean unreported =
        stored.filter(Stored::paused).isPresent() && !leader.obstacles().contains(Readiness.PAUSED);
    return unreported
        ? Stream.concat(Stream.of(Readiness.PAUSED), leader.obstacles().stream()).toList()
        : leader.obstacles();
  }

  public State state(NodeAddress node) {
    return registers.stream()
        .filter(register -> register.node().equals(node))
        .map(NodeRegister::state)
        .findFirst()
        .orElse(State.UNKNOWN);
  }

  /** Empty if the node's register could not be read. */
  public Optional<Boolean> saved(NodeAddress node) {
    return registers.stream()
        .filter(register -> register.node().equals(node) && register.state() != State.UNKNOWN)
        .map(NodeRegister::saved)
        .findFirst();
  }

  public boolean defersRewrite() {
    return stored.filter(Stored::defersRewrite).isPresent();
  }

  /** Whether a client leads, or would do so if enough nodes answered. */
  public boolean hasClients() {
    return participants.orElse(0) > 0 || leader.active().orElse(false);
  }

  /** Whether the next leader can count on this replica for an election and for its data. */
  public boolean counts(NodeFacts replica) {
    return (!members().contains(replica.address()) || state(replica.address()) == State.VALID)
        && stored
            .filter(s -> s.copies() == 0 || s.caughtUp().contains(replica.info().runId()))
            .isPresent();
  }
}
