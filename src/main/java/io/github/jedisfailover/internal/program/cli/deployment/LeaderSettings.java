package io.github.jedisfailover.internal.program.cli.deployment;

import io.github.jedisfailover.internal.base.connection.TlsLayer;
import io.github.jedisfailover.internal.base.text.CommandAdvice;
import io.github.jedisfailover.internal.monitor.election.register.AnnouncedSettings;
import io.github.jedisfailover.internal.monitor.election.register.ElectionChannels;
import io.github.jedisfailover.internal.program.cli.console.Exit;
import io.github.jedisfailover.internal.program.cli.console.ExitException;
import io.github.jedisfailover.internal.program.doctor.ElectionFacts;
import io.github.jedisfailover.internal.program.doctor.Facts;
import io.github.jedisfailover.internal.program.doctor.NodeFacts;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** The settings with which a command leads node election for a few seconds. */
@NullMarked
public final class LeaderSettings {
  /** A client needs this many addresses. */
  public static final int FEWEST_NODES = 3;

  private LeaderSettings() {}

  /**
   * Returns the state of node election for a command that was given no monitors.
   *
   * @param usage the error for a group that node election does not manage
   * @throws ExitException if the command cannot lead this group
   */
  public static ElectionFacts require(
      DeploymentAccess target, Facts facts, Collector collector, String usage) {
    if (facts.answering().isEmpty()) {
      throw new ExitException(Exit.UNREACHABLE, facts.whyNoNodeAnswers());
    }
    if (facts.isSingleServer() && target.declaresElection()) {
      throw new ExitException(
          Exit.REFUSED,
          facts.nodes().get(0).address()
              + " is a single server, so no other node can become the master. If it belongs to a group, list all nodes with --nodes.");
    }
    ElectionFacts election =
        facts
            .activeElection()
            .orElseThrow(
                () -> new ExitException(Exit.USAGE, (usage + " " + collector.undecided()).strip()));
    // The command must not change another group than the one that the operator has in mind.
    boolean ambiguous = !target.groupNamed() || target.nodes().stream().allMatch(facts::isForeign);
    for (ElectionFacts.NodeRegister register : election.registers()) {
      boolean misleads =
          election.stored().isEmpty() || ambiguous && target.nodes().contains(register.node());
      if (misleads
          && register.state() == ElectionFacts.State.FOREIGN
          && collector.whyRejected(register.node()).isEmpty()) {
        throw new ExitException(
            Exit.USAGE,
            "%s is not a node of '%s', because %s. Check --master-name and --nodes."
                .formatted(register.node(), facts.group(), register.whyForeign()));
      } else if (election.stored().isEmpty() && register.state() == ElectionFacts.State.UNKNOWN) {
        throw new ExitException(
            Exit.REFUSED,
            "The election state of %s cannot be read. %s"
                .formatted(
                    register.node(),
                    CommandAdvice.forError(
                        election.rejected().toString(),
                        "Grant these permissions to the user: %s. Unless it has all channels (&*), append %s"
                            .formatted(
                                ElectionChannels.ACL_COMMANDS, ElectionChannels.ACL_CHANNELS))));
      }
    }
    return election;
  }

  /**
   * A leader makes its nodes members, so they include the present members but no other replicas.
   *
   * @param more nodes that belong to the group in addition to those of the record
   */
  public static Map<String, String> of(
      DeploymentAccess target,
      Collector collector,
      ElectionFacts election,
      List<NodeAddress> more) {
    Map<String, String> settings = new HashMap<>(target.settings());
    Set<NodeAddress> nodes = new TreeSet<>(more);
    if (election.leader().hasAnnouncedSettings()) {
      // A leader omits the detection times that it does not use.
      settings.put(AnnouncedSettings.UNREACHABLE_AFTER, "off");
      settings.put(AnnouncedSettings.HUNG_AFTER, "off");
    }
    settings.putAll(election.leader().settings());
    settings.putAll(target.election());
    settings.put("masterName", election.group());
    election
        .stored()
        .ifPresent(
            stored -> {
              // Another server may have the former address of a member.
              stored.members().stream().filter(stored.nodes()::contains).forEach(nodes::add);
              nodes.addAll(stored.names().values());
              stored.nodes().stream()
                  .filter(any -> nodes.size() < FEWEST_NODES)
                  .forEach(nodes::add);
              // A leader would accept, and then overwrite, a stranger among its configured nodes.
              stored.names().keySet().stream()
                  .filter(name -> collector.isStranger(stored.names().get(name)))
                  .forEach(nodes::add);
              nodes.removeIf(node -> collector.isStranger(node) || node.equals(NodeFacts.NOBODY));
              settings.put("downAfter", stored.downAfterMillis() + "ms");
              settings.put("copies", Integer.toString(stored.copies()));
            });
    Collection<NodeAddress> names =
        election
            .stored()
            .<Collection<NodeAddress>>map(s -> s.names().keySet())
            .orElse(target.nodes());
    settings.put(
        "nodes",
        nodes.stream()
            .map(node -> named(target, collector.lookup(), node, names).toString())
            .collect(Collectors.joining(",")));
    return settings;
  }

  /** Returns the node as a leader stores it: by its IP address, or with TLS by its name. */
  public static NodeAddress address(
      DeploymentAccess target, Collector collector, NodeAddress node) {
    return TlsLayer.isAskedFor(target.nodeLogin())
        ? node
        : collector.lookup().address(node).orElse(node);
  }

  /**
   * Returns the node's host name, if that name leads to the node on this host too. A command cannot
   * wait until its leader has tried the other addresses of a name.
   */
  private static NodeAddress named(
      DeploymentAccess target, HostLookup lookup, NodeAddress node, Collection<NodeAddress> names) {
    if (!TlsLayer.isAskedFor(target.nodeLogin())
        && !lookup.address(node).equals(lookup.first(node))) {
      return lookup.address(node).orElse(node);
    }
    return names.stream()
        .filter(name -> lookup.first(name).equals(Optional.of(node)))
        .findFirst()
        .orElse(node);
  }
}
