package io.github.jedisfailover.internal.program.doctor;

import io.github.jedisfailover.internal.base.text.CommandAdvice;
import io.github.jedisfailover.internal.base.text.ConfigAdvice;
import io.github.jedisfailover.internal.base.text.IpText;
import io.github.jedisfailover.internal.monitor.election.register.AnnouncedSettings;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Finds missing hardening measures. {@link Unchecked} names those that cannot be observed. */
@NullMarked
final class HardeningRules {
  private static final long MAX_LAG_SECONDS = 2;
  private static final long NEAR_LIMIT_PERCENT = 80;

  /** Up to this value, {@code downAfter} detects a lost host about as soon as keep-alive probes. */
  private static final long SHORT_DOWN_AFTER_MILLIS = 5_000;

  private HardeningRules() {}

  static Stream<Finding> of(Facts facts) {
    Stream<Finding> replication =
        facts.isSingleServer()
            ? Stream.empty()
            : Stream.of(syncDelay(facts), maxLag(facts), announcedName(facts)).flatMap(s -> s);
    return Stream.of(
            requirepass(facts),
            connections(facts),
            appendOnly(facts),
            replication,
            facts.activeElection().stream()
                .flatMap(e -> Stream.concat(unsaved(facts, e), unreachableAfter(e))))
        .flatMap(s -> s);
  }

  private static Stream<Finding> unsaved(Facts facts, ElectionFacts election) {
    return Finding.ifAny(
        election.members().stream()
            .filter(node -> !election.defersRewrite())
            .filter(node -> !facts.isForeign(node) && !election.saved(node).orElse(true))
            .toList(),
        Rule.STATE_UNSAVED,
        "The election state is not known to be saved in the node's configuration file. After a restart of all servers and clients, an operator may have to choose the master.",
        "Let Redis write the file that it starts from, and that file's directory. The leader logs why CONFIG REWRITE failed or was skipped, and retries a failed one every minute. Also check that ignore-warnings does not have jedis-failover-rewrite=no. If the node has just joined, check again while a client leads.");
  }

  private static Stream<Finding> unreachableAfter(ElectionFacts election) {
    boolean slow =
        election.leader().hasAnnouncedSettings()
            && !election.leader().settings().containsKey(AnnouncedSettings.UNREACHABLE_AFTER)
            && !election.leader().settings().containsKey(AnnouncedSettings.HUNG_AFTER)
            && election
                .stored()
                .filter(s -> s.downAfterMillis() > SHORT_DOWN_AFTER_MILLIS)
                .isPresent();
    return Finding.ifAny(
        slow ? election.members() : List.of(),
        Rule.UNREACHABLE_AFTER_UNSET,
        "The leader does not use unreachableAfter. If the master's host is lost, writes block until downAfter has passed.",
        "Remove unreachableAfter: off from all clients, or upgrade those of an earlier release. A network partition of 3 s then causes a failover too. Behind a proxy, use hungAfter instead.");
  }

  private static Stream<Finding> requirepass(Facts facts) {
    return Finding.ifAny(
        facts.nodes(NodeFacts::ignoresRequirepass),
        Rule.REQUIREPASS_IGNORED,
        "requirepass is not in force, because the ACL rules of the default user take precedence. The server may still accept an old password, or need none.",
        "If CONFIG REWRITE has added a line that begins with 'user default' to redis.conf, delete that line while the server is stopped. "
            + CommandAdvice.RESTART
            + ". If you manage the default user with ACL rules, remove requirepass.");
  }

  private static Stream<Finding> connections(Facts facts) {
    return facts.answering().stream().flatMap(HardeningRules::connections);
  }

  /** Replicas count towards the limit, but {@code connected_clients} omits them. */
  private static Stream<Finding> connections(NodeFacts node) {
    long limit = node.info().number("maxclients").orElse(0);
    long used =
        node.info().number("connected_clients").orElse(0)
            + node.info().number("connected_slaves").orElse(0);
    return Finding.ifAny(
        limit > 0 && 100 * used >= NEAR_LIMIT_PERCENT * limit ? List.of(node.address()) : List.of(),
        Rule.MAXCLIENTS_NEAR,
        "The node uses %s of its %s connections (maxclients). At the limit, it rejects clients, replicas and monitors."
            .formatted(used, limit),
        "Lower pool.maxTotal in the clients. Otherwise raise maxclients with CONFIG SET on all nodes"
            + ConfigAdvice.PERMANENT
            + ". The server's limit of open files must allow the new value.");
  }

  private static Stream<Finding> appendOnly(Facts facts) {
    boolean reportedAsDanger = facts.masters().stream().anyMatch(DataRules::forgets);
    return Finding.ifAny(
        facts.nodes(n -> n.has("appendonly", "no") && !(reportedAsDanger && DataRules.forgets(n))),
        Rule.APPENDONLY_OFF,
        "The node has no append-only file. After a crash, it lacks all writes since its last snapshot.",
        "Run CONFIG SET appendonly yes"
            + ConfigAdvice.PERMANENT
            + ". "
            + ConfigAdvice.AWAIT_APPEND_ONLY_FILE);
  }

  private static Stream<Finding> syncDelay(Facts facts) {
    return Finding.ifAny(
        facts.nodes(
            n ->
                n.has("repl-diskless-sync", "yes")
                    && n.numberSetting("repl-diskless-sync-delay").orElse(0) > 0),
        Rule.SYNC_DELAYED,
        "A full resynchronization starts only after repl-diskless-sync-delay. Writes that need this replica are unavailable for that much longer.",
        "If all servers start with --replicaof 127.0.0.1 1, run CONFIG SET repl-diskless-sync-delay 0 on all nodes"
            + ConfigAdvice.PERMANENT
            + ". Otherwise keep the delay, because a master that restarts without its data would empty its replicas at once.");
  }

  private static Stream<Finding> maxLag(Facts facts) {
    return Finding.ifAny(
        facts.nodes(
            n ->
                !n.has("min-replicas-to-write", "0")
                    && n.numberSetting("min-replicas-max-lag").orElse(0) > MAX_LAG_SECONDS),
        Rule.MAX_LAG_LONG,
        "min-replicas-max-lag is above 2 s. A master in a network partition acknowledges writes for that long, and a failover discards them.",
        "Run CONFIG SET min-replicas-max-lag 2 on all nodes" + ConfigAdvice.PERMANENT + ".");
  }

  private static Stream<Finding> announcedName(Facts facts) {
    return Finding.ifAny(
        usesNames(facts) ? facts.nodes(HardeningRules::announcesNoTlsName) : List.of(),
        Rule.TLS_NAME_UNANNOUNCED,
        "The group uses TLS and host names, but the node does not announce its name. A client that discovers it by its IP address can reject its certificate.",
        "Run CONFIG SET replica-announce-ip with each node's own name from the clients' nodes"
            + ConfigAdvice.PERMANENT
            + ".");
  }

  static boolean announcesNoTlsName(NodeFacts node) {
    return node.has("tls-replication", "yes") && node.has("replica-announce-ip", "");
  }

  static boolean usesNames(Facts facts) {
    return Stream.concat(
            facts.aliases().keySet().stream(), facts.nodes().stream().map(NodeFacts::address))
        .anyMatch(node -> !IpText.isIp(node.host()));
  }
}
