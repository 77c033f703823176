package io.github.jedisfailover.internal.program.doctor;

import io.github.jedisfailover.topology.NodeAddress;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * A measure that {@code doctor} could not check. It is not a finding, and never affects the exit
 * status.
 *
 * @param measure a stable name for scripts
 * @param where the nodes on which the check was skipped; empty if it concerns the whole group
 * @param why the reason, and what the operator can do instead
 */
@NullMarked
public record Unchecked(String measure, List<String> where, String why) {
  public static List<Unchecked> of(Facts facts) {
    return Stream.concat(facts.isSingleServer() ? Stream.empty() : ofGroup(facts), ofNodes(facts))
        .toList();
  }

  private static Stream<Unchecked> ofGroup(Facts facts) {
    Optional<ElectionFacts> election = facts.activeElection();
    boolean usesMonitors = election.isEmpty() && !facts.monitors().isEmpty();
    return Stream.of(
            group(
                "start-role",
                "Redis does not show its arguments. Check that each server starts with --replicaof 127.0.0.1 1."),
            group(
                "replication-user",
                "Check that no other group has a replication user of the same name."),
            group(
                "dns-cache",
                "With host names, check that each client's JVM has networkaddress.cache.ttl=1. A client logs a warning if its cache lasts too long."),
            group(
                "unreachable-after",
                usesMonitors
                    ? "unreachableAfter needs node election. Check that the monitors' downAfter is about 10 s, and above your slowest command."
                    : election.filter(e -> e.leader().hasAnnouncedSettings()).isPresent()
                        ? "Only the leader's unreachableAfter was checked. Give all clients the same value."
                        : "No leader has reported its settings. With node election, check that no client has turned unreachableAfter off."),
            at(
                "config-writable",
                facts.nodes(
                    n ->
                        election
                            .filter(e -> e.members().contains(n.address()) && !e.defersRewrite())
                            .flatMap(e -> e.saved(n.address()))
                            .isEmpty()),
                "No election state shows whether CONFIG REWRITE works. Check that Redis can write the file that it starts from."),
            at(
                "tls-name",
                HardeningRules.usesNames(facts)
                    ? List.of()
                    : facts.nodes(HardeningRules::announcesNoTlsName),
                "Only IP addresses were seen. If clients use host names, set replica-announce-ip."))
        .flatMap(s -> s);
  }

  private static Stream<Unchecked> ofNodes(Facts facts) {
    return Stream.of(
            at(
                "node",
                facts.nodes().stream().filter(n -> !n.answered()).map(NodeFacts::address).toList(),
                "INFO failed, so nothing else was checked."),
            rejected(
                facts,
                "server-settings",
                "CONFIG",
                n -> n.config().isEmpty(),
                "CONFIG GET was rejected. The checks of persistence, replication, requirepass and TLS need +config|get."),
            rejected(
                facts,
                "default-user",
                "ACL",
                n -> n.access().ignoresRequirepass().isEmpty(),
                "ACL GETUSER was rejected. Checking that a password is in force needs +acl|getuser."),
            at(
                "maxclients",
                facts.nodes(n -> n.info().number("maxclients").isEmpty()),
                "INFO does not report the limit of connections."),
            rejected(
                facts,
                "clocks",
                "TIME",
                n -> n.access().time().isEmpty(),
                "TIME was rejected. Comparing the clocks needs +time."),
            rejected(
                facts,
                "monitors",
                "PUBSUB",
                n -> facts.monitors().isEmpty() && n.access().watchers().isEmpty(),
                "PUBSUB NUMSUB was rejected. Detecting monitors needs +pubsub|numsub."))
        .flatMap(s -> s);
  }

  /** Names the missing permission only for the nodes that have the command. */
  private static Stream<Unchecked> rejected(
      Facts facts, String measure, String command, Predicate<NodeFacts> skipped, String why) {
    return Stream.concat(
        at(measure, facts.nodes(n -> skipped.test(n) && !n.lacks(command)), why),
        at(
            measure,
            facts.nodes(n -> skipped.test(n) && n.lacks(command)),
            command + " is renamed or disabled."));
  }

  private static Stream<Unchecked> group(String measure, String why) {
    return Stream.of(new Unchecked(measure, List.of(), why));
  }

  private static Stream<Unchecked> at(String measure, List<NodeAddress> nodes, String why) {
    return nodes.isEmpty()
        ? Stream.empty()
        : Stream.of(new Unchecked(measure, nodes.stream().map(String::valueOf).toList(), why));
  }
}
