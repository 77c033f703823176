package io.github.jedisfailover.internal.program.doctor;

import io.github.jedisfailover.internal.base.text.CommandAdvice;
import io.github.jedisfailover.internal.base.text.ConfigAdvice;
import io.github.jedisfailover.internal.base.text.MasterauthRule;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** How the servers are set up, and whether they are alike. */
final class ServerRules {
  private static final long CLOCK_MILLIS = 1_000;

  /** Each node may become the master: then these should not change with it. */
  private static final List<String> ALIKE =
      List.of(
          "appendonly",
          "save",
          "maxmemory",
          "maxmemory-policy",
          "min-replicas-to-write",
          "min-replicas-max-lag",
          "repl-backlog-size",
          "repl-timeout",
          "replica-read-only");

  /** Values of {@code masteruser} that other groups are likely to accept too. */
  private static final List<String> COMMON_USERS = List.of("", "default", "replication");

  private ServerRules() {}

  static Stream<Finding> of(Facts facts) {
    return Stream.of(
            logins(facts),
            passwords(facts),
            replicationUsers(facts),
            alike(facts),
            versions(facts),
            clocks(facts),
            kept(facts),
            modules(facts),
            disklessLoad(facts),
            memory(facts),
            evictions(facts),
            feeding(facts))
        .flatMap(s -> s);
  }

  private static Stream<Finding> logins(Facts facts) {
    List<NodeFacts> affected =
        MasterauthRule.affected(
            facts.answering(),
            n -> n.access().open().equals(Optional.of(false)),
            n -> n.setting("masterauth").filter(String::isEmpty).isPresent());
    Stream<Finding> missing =
        Finding.ifAny(
            facts.nodes(affected::contains),
            Rule.MASTERAUTH_MISSING,
            MasterauthRule.PROBLEM,
            MasterauthRule.REMEDY);
    return Stream.concat(
        missing,
        Finding.ifAny(
            facts.nodes(ServerRules::open),
            Rule.OPEN_TO_ALL,
            "Redis accepts connections from other hosts without a password. Protected"
                + " mode is off or, before Redis 7.0, disabled by bind.",
            "Set requirepass (or ACL users) and masterauth. Protected mode alone would"
                + " lock out replicas and clients. If a firewall restricts access, use"
                + " --ignore open-to-all."));
  }

  /** INFO cannot always show that a server at a member's former address is not that member. */
  private static Stream<Finding> passwords(Facts facts) {
    return Finding.ifAny(
        facts.nodes(
            n ->
                n.access().open().equals(Optional.of(true))
                    && !loopbackOnly(n.setting("bind").orElse("127.0.0.1"))),
        Rule.PASSWORD_UNSET,
        "No password is required. If a server of another group gets the address of"
            + " a node, the monitors may make it a replica, which deletes its data.",
        "Use one password per group (requirepass and masterauth, or an ACL user),"
            + " so that a foreign server rejects the monitors' commands.");
  }

  /** The master counts too, because a failover makes it a replica. */
  private static Stream<Finding> replicationUsers(Facts facts) {
    return Finding.ifAny(
        facts.nodes(
            n ->
                !facts.isSingleServer()
                    && lacksOwnUser(n)
                    && !loopbackOnly(n.setting("bind").orElse("127.0.0.1"))),
        Rule.REPLICATION_USER_SHARED,
        "Replicas do not authenticate as a user that only this group has. If another"
            + " server gets the master's address and accepts their credentials, they"
            + " replicate from it, which deletes their data.",
        "Create a user with the group's name in its name and +ping +replconf +psync"
            + " +sync on all nodes. Then set masteruser and masterauth on all nodes.");
  }

  /** Without {@code masterauth}, a replica sends no {@code AUTH} and ignores its user. */
  private static boolean lacksOwnUser(NodeFacts node) {
    boolean anonymous =
        node.access().open().orElse(false)
            && node.setting("masterauth").filter(String::isEmpty).isPresent();
    return node.setting("masteruser")
        .filter(user -> anonymous || COMMON_USERS.contains(user))
        .isPresent();
  }

  /** Before 7.0 the protected mode protects only those that have no {@code bind}. */
  private static boolean open(NodeFacts node) {
    String bind = node.setting("bind").orElse("127.0.0.1");
    boolean unprotected =
        node.setting("protected-mode").filter("no"::equals).isPresent()
            || node.before7() && !bind.isBlank();
    return node.access().open().equals(Optional.of(true)) && unprotected && !loopbackOnly(bind);
  }

  /** Empty: all addresses. A minus says that the address may be missing. */
  private static boolean loopbackOnly(String bind) {
    return Arrays.stream(bind.trim().split("\\s+"))
        .map(a -> a.startsWith("-") ? a.substring(1) : a)
        .allMatch(a -> a.startsWith("127.") || a.equals("::1") || a.equals("localhost"));
  }

  private static Stream<Finding> alike(Facts facts) {
    List<NodeFacts> told = facts.answering().stream().filter(n -> !n.config().isEmpty()).toList();
    List<String> differing = new ArrayList<>();
    for (String name : ALIKE) {
      Map<String, List<NodeFacts>> values = by(told, n -> n.setting(name).orElse(""));
      if (values.size() > 1) {
        differing.add(
            name
                + " ("
                + values.entrySet().stream()
                    .map(v -> "'" + v.getKey() + "' on " + names(v.getValue()))
                    .collect(Collectors.joining(", "))
                + ")");
      }
    }
    return differing.isEmpty()
        ? Stream.empty()
        : Stream.of(
            Finding.at(
                Rule.SETTINGS_DIFFER,
                told.stream().map(NodeFacts::address).toList(),
                "The nodes' settings differ: "
                    + String.join("; ", differing)
                    + ". The master's behaviour changes after a failover.",
                "Set the same values on all nodes with CONFIG SET"
                    + ConfigAdvice.PERMANENT
                    + ". A lower maxmemory or another maxmemory-policy can delete keys. If you enable appendonly, wait for its file: a server that restarts before then starts empty."));
  }

  private static Map<String, List<NodeFacts>> by(
      List<NodeFacts> nodes, Function<NodeFacts, String> value) {
    return nodes.stream().collect(Collectors.groupingBy(value, TreeMap::new, Collectors.toList()));
  }

  private static String names(List<NodeFacts> nodes) {
    return nodes.stream().map(n -> n.address().toString()).collect(Collectors.joining(", "));
  }

  private static Stream<Finding> versions(Facts facts) {
    Map<String, List<NodeFacts>> versions = by(facts.answering(), n -> n.info().release());
    versions.remove("");
    return versions.size() < 2
        ? Stream.empty()
        : Stream.of(
            Finding.at(
                Rule.VERSIONS_DIFFER,
                facts.answering().stream().map(NodeFacts::address).toList(),
                "The nodes run different releases ("
                    + versions.entrySet().stream()
                        .map(v -> v.getKey() + " on " + names(v.getValue()))
                        .collect(Collectors.joining(", "))
                    + "). An older release may be unable to replicate from a newer master, and"
                    + " Valkey cannot replicate from Redis 7.4 or later.",
                "Upgrade the replicas first, then run a switchover, then upgrade the old"
                    + " master."));
  }

  private static Stream<Finding> clocks(Facts facts) {
    List<NodeFacts> told =
        facts.answering().stream().filter(n -> n.access().time().isPresent()).toList();
    long latest = Long.MIN_VALUE;
    long earliest = Long.MAX_VALUE;
    for (NodeFacts node : told) {
      NodeFacts.Time time = node.access().time().orElseThrow();
      latest = Math.max(latest, time.aheadMillis() - time.withinMillis());
      earliest = Math.min(earliest, time.aheadMillis() + time.withinMillis());
    }
    return told.isEmpty() || latest - earliest <= CLOCK_MILLIS
        ? Stream.empty()
        : Stream.of(
            Finding.at(
                Rule.CLOCKS_DIFFER,
                told.stream().map(NodeFacts::address).toList(),
                "The nodes' clocks differ by at least "
                    + (latest - earliest)
                    + " ms. Keys expire earlier or later after a failover.",
                "Run an NTP daemon on each host."));
  }

  private static Stream<Finding> kept(Facts facts) {
    return Stream.of(
            Finding.ifAny(
                // Who hides the settings, as managed services do, keeps them in another way.
                facts.nodes(
                    n ->
                        !n.config().isEmpty()
                            && n.info().fields().containsKey("config_file")
                            && n.info().field("config_file").isEmpty()),
                Rule.CONFIG_NOT_KEPT,
                "Redis runs without a configuration file. A restart discards CONFIG SET and"
                    + " REPLICAOF, so a former master comes back as a master.",
                "Start redis-server with a writable configuration file. Load any modules in that file, not with --loadmodule. "
                    + CommandAdvice.RESTART
                    + "."),
            Finding.ifAny(
                facts.nodes(n -> n.config().isEmpty() && !n.lacks("CONFIG")),
                Rule.SETTINGS_UNSEEN,
                "CONFIG GET was rejected, so most checks were skipped.",
                "Authenticate as a user with +config|get and +acl|getuser. On a managed"
                    + " service, check persistence and min-replicas-to-write in the provider's"
                    + " settings."),
            Finding.ifAny(
                facts.nodes(n -> n.lacks("CONFIG")),
                Rule.SETTINGS_UNSEEN,
                "CONFIG is renamed or disabled, so most checks were skipped. Node election needs it, or its new name in the clients' renameCommand.",
                "Remove its rename-command line, and restrict the command with ACL users instead. "
                    + CommandAdvice.RESTART
                    + ". On a managed service, check persistence and min-replicas-to-write in the provider's settings."))
        .flatMap(s -> s);
  }

  /** No command shows whether a module was named in the file or on the command line. */
  private static Stream<Finding> modules(Facts facts) {
    return Finding.ifAny(
        facts.nodes(n -> !n.before7() && n.info().rewritesModules() && !n.access().allowsRewrite()),
        Rule.MODULES_REWRITTEN,
        "Each role change runs CONFIG REWRITE, which adds the loaded modules to the configuration file. If they are also given with --loadmodule, the server loads them twice and cannot restart. Node election therefore does not save its state when such a node joins, unless ignore-warnings allows that.",
        "Load the modules only in the configuration file, or remove its loadmodule lines before each start. Check the entrypoint of a container image too. Then add the word jedis-failover-rewrite=yes to ignore-warnings, which also ends this finding.");
  }

  /** Sentinels and voters need no majority of the nodes. */
  private static Stream<Finding> disklessLoad(Facts facts) {
    return Finding.ifAny(
        facts.nodes(
            n ->
                facts.monitors().isEmpty()
                    && n.setting("repl-diskless-load").filter("swapdb"::equals).isPresent()),
        Rule.DISKLESS_LOAD,
        "With repl-diskless-load swapdb, a replica does not respond until repl-timeout if its master is lost during a full resynchronization. Node election may have no majority for that time.",
        "Set repl-diskless-load to disabled on all nodes.");
  }

  private static Stream<Finding> feeding(Facts facts) {
    return Finding.ifAny(
        facts.nodes(n -> n.setting("repl-disable-tcp-nodelay").filter("yes"::equals).isPresent()),
        Rule.REPLICAS_FED_LATE,
        "Replication is delayed by up to 40 ms (repl-disable-tcp-nodelay yes)."
            + " During that time the master serves the reads that must see a write.",
        "Unless bandwidth between the nodes is limited, run CONFIG SET repl-disable-tcp-nodelay no"
            + ConfigAdvice.PERMANENT
            + ".");
  }

  private static Stream<Finding> memory(Facts facts) {
    return Finding.ifAny(
        facts.nodes(n -> n.setting("maxmemory").filter("0"::equals).isPresent()),
        Rule.MAXMEMORY_UNSET,
        "maxmemory is not set. The operating system kills a server that runs out of"
            + " memory, and then the replica that takes over.",
        "Set maxmemory below the host's memory, and leave room for a fork. Keep it above used_memory, or the server deletes keys or rejects writes.");
  }

  /** Reads do not travel: the master counts only those that it serves itself. */
  private static Stream<Finding> evictions(Facts facts) {
    Optional<String> byUse =
        facts
            .master()
            .flatMap(NodeFacts::eviction)
            .filter(policy -> policy.endsWith("-lru") || policy.endsWith("-lfu"));
    return byUse.isEmpty() || facts.read().isEmpty()
        ? Stream.empty()
        : Stream.of(
            Finding.at(
                Rule.EVICTS_WHAT_IS_READ,
                facts.master().stream().map(NodeFacts::address).toList(),
                "The master evicts the least used keys ("
                    + byUse.get()
                    + ") but does not see the reads on "
                    + facts.read().stream()
                        .map(NodeAddress::toString)
                        .collect(Collectors.joining(", "))
                    + " by other clients, older releases or clients with touchKeys off. Keys that"
                    + " they often read there may be evicted first.",
                "Have those clients read cache entries from the master (readFrom masterPreferred)."
                    + " If there are none, ignore this finding, because this release reports its reads with TOUCH."));
  }
}
