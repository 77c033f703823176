package io.github.jedisfailover.internal.program.doctor;

import static io.github.jedisfailover.internal.program.doctor.Deployment.MASTER;
import static io.github.jedisfailover.internal.program.doctor.Deployment.ONE;
import static io.github.jedisfailover.internal.program.doctor.Deployment.TWO;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.base.text.AvoidReason;
import io.github.jedisfailover.internal.base.text.ConfigAdvice;
import io.github.jedisfailover.internal.base.text.SettleAdvice;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class DoctorTest {
  @Test
  void nothingIsFoundWhereNothingIsWrong() {
    assertThat(Doctor.examine(Deployment.good().facts())).isEmpty();
  }

  @Test
  void onlyTheLaterFindingsNeverAffectTheExitStatus() {
    assertThat(Rule.values())
        .filteredOn(rule -> !rule.affectsExitStatus())
        .containsExactly(
            Rule.BACKLOG_LARGE,
            Rule.REPLICA_AVOIDED,
            Rule.MASTER_DIVERGED,
            Rule.REPLICATION_USER_SHARED,
            Rule.FINAL_SNAPSHOT);
  }

  @ParameterizedTest
  @CsvSource({
    "OTHER_GROUP, jedis-failover-node=",
    "NONE, Leave that server alone",
    "THIS_GROUP, host name",
    "LATER_VERSION, Upgrade"
  })
  void theAdviceForAForeignServerDependsOnItsState(ElectionFacts.Origin origin, String advice) {
    Deployment deployment = Deployment.good();
    var election = deployment.elect();
    election.registers.put(ONE, ElectionFacts.State.FOREIGN);
    election.origin = origin;

    assertThat(advice(deployment.facts(), Rule.REGISTER_FOREIGN)).contains(advice);
  }

  @Test
  void aChainedReplicaIsPointedToTheAddressThatTheServersUse() {
    Deployment deployment = Deployment.good();
    deployment.server(ONE).replicaOf("redis-0:7000");
    deployment.server(TWO).replicaOf(ONE);
    Facts facts =
        deployment
            .facts()
            .withAliases(Map.of(NodeAddress.parse("redis-0:7000"), NodeAddress.parse(MASTER)));

    assertThat(advice(facts, Rule.REPLICA_OF_OTHER)).contains("REPLICAOF redis-0 7000 ");

    deployment.server(ONE).info.put("master_link_status", "down");
    assertThat(advice(deployment.facts(), Rule.REPLICA_OF_OTHER)).contains("with the address at");
  }

  @ParameterizedTest
  @CsvSource({
    "0, 1048576, BACKLOG_SMALL, Run CONFIG SET repl-backlog-size 67108864",
    "67108864, 1048576, BACKLOG_SMALL, Run CONFIG SET repl-backlog-size 8388608",
    "4194304, 1048576, BACKLOG_SMALL, The backlog counts towards maxmemory",
    "67108864, 67108864, BACKLOG_LARGE, Run CONFIG SET repl-backlog-size 8388608"
  })
  void theRecommendedBacklogFitsTheMemory(String memory, String backlog, Rule rule, String advice) {
    Deployment deployment = Deployment.good();
    all(
        deployment,
        s -> s.config.putAll(Map.of("maxmemory", memory, "repl-backlog-size", backlog)));

    assertThat(advice(deployment.facts(), rule)).startsWith(advice);
  }

  private static String advice(Facts facts, Rule rule) {
    return Doctor.examine(facts).stream()
        .filter(f -> f.rule() == rule)
        .findFirst()
        .orElseThrow()
        .mend();
  }

  /** What is spoilt, and all that must be found then, no more. */
  static Stream<Arguments> spoilt() {
    return Stream.of(
        spoil(d -> d.server(TWO).problem = "refused", d -> down(d, TWO), Rule.NODE_SILENT),
        spoil(d -> d.server(TWO).problem = "timed out", Rule.ADDRESS_UNREACHABLE),
        spoil(DoctorTest::withoutPasswords, Rule.ANSWER_REFUSED),
        spoil(d -> d.server(MASTER).replicaOf(ONE), Rule.NO_MASTER),
        spoil(
            d -> d.servers.clear(),
            d -> watchers(d, w -> w.master.clear()),
            Rule.GROUP_UNKNOWN,
            Rule.GROUP_UNKNOWN,
            Rule.GROUP_UNKNOWN),
        spoil(
            d ->
                d.elect().verdicts =
                    Map.of(
                        NodeAddress.parse(ONE),
                        AvoidReason.STALLED,
                        NodeAddress.parse(TWO),
                        AvoidReason.HIDDEN),
            Rule.REPLICA_AVOIDED),
        spoil(
            d -> watchers(d, w -> w.master.put(AvoidReason.FIELD, "diverged-master")),
            Rule.MASTER_DIVERGED),
        spoil(d -> d.server(TWO).master(), Rule.SEVERAL_MASTERS),
        spoil(DoctorTest::alone, Rule.NO_REPLICA),
        spoil(d -> all(d, s -> s.info.put("slave_priority", "0")), Rule.NO_CANDIDATE),
        spoil(d -> d.server(ONE).info.put("master_link_status", "down"), Rule.LINK_DOWN),
        spoil(d -> d.server(TWO).replicaOf(ONE), Rule.REPLICA_OF_OTHER),
        spoil(
            d -> d.server(TWO).replicaOf("127.0.0.1:1"),
            d -> d.server(TWO).info.put("master_link_status", "down"),
            Rule.DATA_UNDECIDED),
        spoil(
            d -> d.server(MASTER).info.put("slave0", "ip=10.0.0.2,port=6379,state=online,lag=11"),
            Rule.REPLICA_LAGGING),
        spoil(
            d -> d.server(MASTER).info.put("master_repl_offset", "99999999999"),
            Rule.REPLICA_LAGGING,
            Rule.REPLICA_LAGGING),
        spoil(DoctorTest::askedWhileMuchIsWritten, Rule.BACKLOG_SMALL),
        spoil(d -> all(d, s -> s.config.put("appendonly", "no")), Rule.NO_PERSISTENCE),
        spoil(
            d -> d.server(ONE).config.put("appendonly", "no"),
            Rule.SETTINGS_DIFFER,
            Rule.APPENDONLY_OFF),
        spoil(
            d -> d.server(MASTER).info.put("rdb_last_bgsave_status", "err"),
            Rule.PERSISTENCE_FAILS),
        spoil(
            d -> all(d, s -> s.config.put("min-replicas-to-write", "0")), Rule.MIN_REPLICAS_UNSET),
        spoil(d -> all(d, s -> s.config.put("min-replicas-max-lag", "0")), Rule.MIN_REPLICAS_UNSET),
        spoil(d -> all(d, s -> s.config.put("min-replicas-to-write", "3")), Rule.WRITES_REFUSED),
        spoil(d -> all(d, s -> s.config.put("replica-read-only", "no")), Rule.REPLICA_WRITABLE),
        spoil(d -> all(d, s -> s.config.put("repl-backlog-size", "1048576")), Rule.BACKLOG_SMALL),
        spoil(d -> d.rate = OptionalLong.of(10_000_000), Rule.BACKLOG_SMALL),
        spoil(d -> all(d, s -> s.config.put("maxmemory", "134217728")), Rule.BACKLOG_LARGE),
        spoil(d -> all(d, s -> s.config.put("maxmemory", "134217730"))),
        spoil(d -> buffers(d, "replica 0 1048576 60"), Rule.OUTPUT_BUFFER_SMALL),
        spoil(d -> buffers(d, "slave 60000000 0 0")),
        spoil(
            d -> buffers(d, "slave 60000000 0 0"),
            d -> all(d, s -> s.info.put("redis_version", "6.2.14")),
            Rule.OUTPUT_BUFFER_SMALL),
        spoil(d -> d.server(TWO).config.put("masterauth", ""), Rule.MASTERAUTH_MISSING),
        spoil(d -> d.server(TWO).open = Optional.of(true), Rule.OPEN_TO_ALL, Rule.PASSWORD_UNSET),
        spoil(DoctorTest::protectedBefore7, Rule.OPEN_TO_ALL, Rule.PASSWORD_UNSET),
        spoil(d -> d.server(MASTER).config.put("masteruser", ""), Rule.REPLICATION_USER_SHARED),
        spoil(d -> d.server(TWO).config.put("masteruser", "default"), Rule.REPLICATION_USER_SHARED),
        spoil(
            d -> all(d, s -> s.config.put("masteruser", "replication")),
            Rule.REPLICATION_USER_SHARED),
        spoil(
            d -> all(d, s -> s.config.put("masteruser", "")),
            d -> all(d, s -> s.config.put("bind", "127.0.0.1"))),
        spoil(
            d -> all(d, s -> s.open = Optional.of(true)),
            d -> all(d, s -> s.config.put("masterauth", "")),
            Rule.OPEN_TO_ALL,
            Rule.PASSWORD_UNSET,
            Rule.REPLICATION_USER_SHARED),
        spoil(d -> all(d, s -> s.config.put("save", "3600 1")), Rule.FINAL_SNAPSHOT),
        spoil(d -> d.server(TWO).config.put("shutdown-on-sigterm", "save"), Rule.FINAL_SNAPSHOT),
        spoil(
            d -> all(d, s -> s.config.put("save", "3600 1")),
            d -> all(d, s -> s.config.put("shutdown-on-sigterm", "nosave now"))),
        spoil(
            d -> all(d, s -> s.config.put("save", "3600 1")),
            d -> all(d, s -> s.config.put("appendonly", "no")),
            Rule.APPENDONLY_OFF),
        spoil(d -> all(d, s -> s.config.put("maxmemory", "0")), Rule.MAXMEMORY_UNSET),
        spoil(
            d -> all(d, s -> s.config.put("repl-disable-tcp-nodelay", "yes")),
            Rule.REPLICAS_FED_LATE),
        spoil(d -> evicting(d, "allkeys-lru"), Rule.EVICTS_WHAT_IS_READ),
        spoil(d -> evicting(d, "volatile-lfu"), Rule.EVICTS_WHAT_IS_READ),
        spoil(d -> evicting(d, "allkeys-random")),
        spoil(
            d -> d.server(MASTER).info.put("slave9", "ip=10.9.9.9,port=0,state=online,offset=7"),
            Rule.STREAM_READER),
        spoil(
            d ->
                d.server(MASTER).info.put("slave9", "ip=10.9.9.9,port=0,state=send_bulk,offset=0")),
        spoil(
            d -> d.watchers.values().forEach(w -> w.master.put("copies", "1")),
            Rule.START_ROLE_UNSEEN),
        spoil(
            d -> d.watcher(1).master.put("copies", "1"),
            Rule.COPIES_UNCOUNTED,
            Rule.START_ROLE_UNSEEN),
        spoil(d -> all(d, s -> s.config.put("appendfsync", "everysec"))),
        spoil(
            d -> d.watchers.values().forEach(w -> w.master.put("copies", "1")),
            d -> all(d, s -> s.config.put("appendfsync", "everysec")),
            Rule.COPIES_IN_MEMORY,
            Rule.START_ROLE_UNSEEN),
        spoil(d -> evicting(d, "allkeys-lru"), d -> d.read = List.of()),
        spoil(
            d -> evicting(d, "allkeys-lru"),
            d -> all(d, s -> s.config.put("maxmemory", "0")),
            Rule.MAXMEMORY_UNSET),
        spoil(DoctorTest::evictingInSecret, Rule.EVICTS_WHAT_IS_READ, Rule.SETTINGS_UNSEEN),
        spoil(d -> d.server(TWO).info.put("config_file", ""), Rule.CONFIG_NOT_KEPT),
        spoil(d -> d.server(TWO).info.put("module", "name=bf,ver=1"), Rule.MODULES_REWRITTEN),
        spoil(d -> d.server(TWO).info.put("module", "name=vectorset,ver=1")),
        spoil(d -> d.server(TWO).info.put("module", "name=lua,ver=1")),
        spoil(
            d -> d.server(TWO).info.put("module", "name=bf,ver=1"),
            d -> d.server(TWO).info.put("config_file", ""),
            Rule.CONFIG_NOT_KEPT),
        spoil(d -> d.server(TWO).config.put("repl-diskless-load", "swapdb")),
        spoil(
            Deployment::elect,
            d -> d.server(TWO).config.put("repl-diskless-load", "swapdb"),
            Rule.DISKLESS_LOAD),
        spoil(
            d -> d.server(TWO).config.clear(),
            d -> d.server(TWO).info.put("config_file", ""),
            Rule.SETTINGS_UNSEEN),
        spoil(d -> d.server(TWO).aheadMillis = 1_500, Rule.CLOCKS_DIFFER),
        spoil(d -> d.server(TWO).info.put("redis_version", "6.2.6"), Rule.VERSIONS_DIFFER),
        spoil(
            d -> d.server(TWO).info.put("server_name", "valkey"),
            d -> d.server(TWO).info.put("valkey_version", "7.0.15"),
            Rule.VERSIONS_DIFFER),
        spoil(d -> d.watchers.clear(), Rule.MONITORS_UNSEEN),
        spoil(d -> d.watchers.clear(), d -> all(d, s -> s.watchers = 0), Rule.UNMONITORED),
        spoil(d -> d.watcher(3).master.clear(), Rule.GROUP_UNKNOWN),
        spoil(
            d -> d.watcher(3).problem = "refused",
            d -> peers(d, p -> p.put("flags", "sentinel,s_down")),
            Rule.MONITOR_SILENT),
        spoil(d -> d.watcher(3).problem = "timed out", Rule.ADDRESS_UNREACHABLE),
        spoil(d -> d.watcher(3).master.put("config-epoch", "3"), Rule.MONITORS_DISAGREE),
        spoil(
            d -> d.watcher(3).master.put("ip", "10.0.0.2"),
            d -> d.watcher(3).master.put("config-epoch", "3"),
            Rule.MONITORS_DISAGREE),
        spoil(d -> d.watcher(3).master.put("flags", "master,s_down,o_down"), Rule.MASTER_SEEN_DOWN),
        spoil(d -> d.watcher(3).tilt = true, Rule.TILT),
        spoil(
            d -> d.watcher(3).master.put("failover-obstacles", "No SLAVEOF. Allow it"),
            Rule.FAILOVER_PREVENTED),
        spoil(
            d -> watchers(d, w -> w.master.put("failover-limits", "No CONFIG. Do; No KILL. Do")),
            Rule.FAILOVER_LIMITED,
            Rule.FAILOVER_LIMITED),
        spoil(
            d -> d.watcher(3).master.put("refused-besides", "No PAUSE. Allow it"),
            Rule.FAILOVER_LIMITED),
        spoil(
            d ->
                d.watcher(3)
                    .master
                    .put("failover-limits", "Node a:1 is not made a replica because x. Do"),
            Rule.NODE_LEFT_OUT),
        spoil(
            d ->
                d.watcher(3)
                    .master
                    .put("failover-limits", "Node " + TWO + " is a second master. Do"),
            d -> d.server(TWO).master(),
            Rule.SEVERAL_MASTERS),
        spoil(d -> d.watcher(3).master.put("votes-withheld", "no room"), Rule.VOTES_WITHHELD),
        spoil(d -> d.watcher(3).master.put("state-missing", "1"), Rule.VOTES_WITHHELD),
        spoil(d -> d.watcher(3).open = true, Rule.MONITOR_PASSWORD_UNSET),
        spoil(d -> d.watcher(3).open = true, d -> d.watcher(3).host = "127.0.0.13"),
        spoil(d -> d.watcher(3).open = true, d -> d.watcher(3).host = "0:0:0:0:0:0:0:1"),
        spoil(
            d -> d.watcher(3).open = true,
            d -> d.watcher(3).host = "fd00:0:0:0:0:0:0:1",
            Rule.MONITOR_PASSWORD_UNSET),
        spoil(d -> d.watcher(3).master.put("parallel-syncs", "3"), Rule.MONITORS_DIFFER),
        spoil(d -> watchers(d, w -> w.master.put("quorum", "3")), Rule.QUORUM_NEEDS_ALL),
        spoil(
            d -> watchers(d, w -> w.master.put("down-after-milliseconds", "300")),
            Rule.DOWN_AFTER_SHORT),
        spoil(
            d -> d.watchers.remove("10.0.1.3:26379"),
            d -> watchers(d, w -> w.peers.remove(1)),
            Rule.TOO_FEW_MONITORS),
        spoil(d -> d.watcher(3).peers.remove(1), Rule.MONITOR_UNKNOWN_TO_OTHERS),
        spoil(
            d -> d.watcher(3).peers.clear(),
            d -> d.watcher(3).peers.add(Deployment.instance("10.0.1.4:26379")),
            d -> d.watcher(3).peers.add(Deployment.instance("10.0.1.5:26379")),
            Rule.MONITOR_LISTS_DIFFER),
        spoil(d -> watchers(d, w -> w.check = "NOQUORUM 1 usable"), Rule.QUORUM_UNREACHABLE),
        spoil(d -> watchers(d, w -> w.master.put("quorum", "4")), Rule.QUORUM_UNREACHABLE),
        spoil(d -> watchers(d, w -> w.master.put("quorum", "1")), Rule.QUORUM_BELOW_MAJORITY),
        spoil(d -> d.watcher(3).host = "10.0.1.2", Rule.MONITORS_ON_ONE_HOST),
        spoil(DoctorTest::five, d -> d.watcher(3).host = "10.0.1.2", Rule.MONITORS_SHARE_HOST),
        spoil(Deployment::elect),
        spoil(d -> d.elect().unsaved = List.of(ONE), Rule.STATE_UNSAVED),
        spoil(d -> d.elect().downAfterMillis = 30_000),
        spoil(d -> d.elect().settings = Map.of("downAfter", "2s", "parallelSyncs", "1")),
        spoil(
            d -> d.elect().downAfterMillis = 30_000,
            d -> d.election.settings = Map.of("downAfter", "30s", "unreachableAfter", "3s")),
        spoil(
            d -> d.elect().downAfterMillis = 30_000,
            d -> d.election.settings = Map.of("downAfter", "30s", "hungAfter", "10s")),
        spoil(
            d -> d.elect().downAfterMillis = 30_000,
            d -> d.election.settings = Map.of("downAfter", "30s", "parallelSyncs", "1"),
            Rule.UNREACHABLE_AFTER_UNSET),
        spoil(d -> d.server(TWO).ignoresRequirepass = Optional.of(true), Rule.REQUIREPASS_IGNORED),
        spoil(d -> connections(d, 77)),
        spoil(d -> connections(d, 78), Rule.MAXCLIENTS_NEAR),
        spoil(d -> all(d, s -> s.config.put("min-replicas-max-lag", "2"))),
        spoil(d -> all(d, s -> s.config.put("min-replicas-max-lag", "10")), Rule.MAX_LAG_LONG),
        spoil(d -> d.server(TWO).config.put("repl-diskless-sync-delay", "5")),
        spoil(
            d -> d.server(TWO).config.put("repl-diskless-sync-delay", "5"),
            d -> d.server(TWO).config.put("repl-diskless-sync", "yes"),
            Rule.SYNC_DELAYED),
        spoil(d -> tls(d, TWO, "")),
        spoil(d -> tls(d, "redis-2:6379", "redis-2")),
        spoil(d -> tls(d, "redis-2:6379", ""), Rule.TLS_NAME_UNANNOUNCED),
        spoil(
            d -> d.server(TWO).info.put("module", "name=bf,ver=1"),
            d -> d.server(TWO).allowsRewrite = true),
        spoil(d -> d.elect().leader = Optional.of(false), Rule.NO_LEADER),
        spoil(
            d -> d.elect().leader = Optional.empty(),
            d -> d.election.rejected = List.of("CLIENT LIST: NOPERM"),
            Rule.ELECTION_UNSEEN),
        spoil(
            d -> d.elect().missing = List.of(ONE),
            d -> d.election.leader = Optional.of(false),
            Rule.TOO_FEW_REGISTERS),
        spoil(
            d -> d.elect().missing = List.of(ONE),
            d -> d.election.leader = Optional.of(false),
            d -> d.election.participants = 0,
            Rule.NO_LEADER,
            Rule.TOO_FEW_REGISTERS),
        spoil(d -> d.elect().members = List.of(MASTER, ONE), Rule.TOO_FEW_MEMBERS),
        spoil(d -> d.elect().hosts.put(ONE, TWO), Rule.MEMBERS_ON_ONE_HOST),
        spoil(d -> d.elect().registers.put(ONE, ElectionFacts.State.HINT)),
        spoil(
            d -> d.elect().registers.put(ONE, ElectionFacts.State.DAMAGED), Rule.REGISTER_DAMAGED),
        spoil(
            d -> d.elect().registers.put(ONE, ElectionFacts.State.FOREIGN), Rule.REGISTER_FOREIGN),
        spoil(
            d -> d.elect().registers.put(ONE, ElectionFacts.State.FOREIGN),
            d -> d.server(ONE).master(),
            Rule.REGISTER_FOREIGN),
        spoil(d -> d.elect().obstacles = List.of("No replica. Add one"), Rule.FAILOVER_PREVENTED),
        spoil(d -> d.elect().limits = List.of("A node is absent. Start it"), Rule.FAILOVER_LIMITED),
        spoil(d -> d.elect().copies = 1, Rule.START_ROLE_UNSEEN),
        spoil(
            Deployment::elect,
            d -> d.server(TWO).replicaOf(NodeFacts.NOBODY.toString()),
            d -> d.server(TWO).info.put("master_link_status", "down"),
            Rule.DATA_UNDECIDED),
        spoil(
            d -> d.elect().suspended = true,
            d -> d.election.leader = Optional.of(false),
            d -> d.server(MASTER).watchers = 3,
            Rule.ELECTION_SUSPENDED,
            Rule.MONITORS_UNSEEN));
  }

  @ParameterizedTest(name = "{1}")
  @MethodSource("spoilt")
  void findsThatAndNothingElse(Consumer<Deployment> spoil, List<Rule> expected) {
    Deployment deployment = Deployment.good();
    spoil.accept(deployment);
    assertThat(Doctor.examine(deployment.facts()))
        .extracting(Finding::rule)
        .containsExactlyElementsOf(expected);
  }

  @ParameterizedTest(name = "{1}")
  @MethodSource("spoilt")
  void eachRecommendedCommandIsCompleteAndLasts(Consumer<Deployment> spoil, List<Rule> expected) {
    Deployment deployment = Deployment.good();
    spoil.accept(deployment);
    Facts facts = deployment.facts().withSettle(SettleAdvice.ofNodes("shop", List.of(ONE), false));
    assertThat(Doctor.examine(facts))
        .hasSameSizeAs(expected)
        .allSatisfy(
            finding -> {
              assertThat(finding.mend()).doesNotContainPattern("settle(?! -n " + ONE + " -m shop)");
              if (finding.mend().matches("(?s).*[Rr]un REPLICAOF (?!NO ONE).*")) {
                assertThat(finding.mend()).contains("delete");
              }
              if (finding.mend().contains("appendonly yes")) {
                assertThat(finding.mend()).contains("would start empty");
              }
              if (finding.mend().contains("CONFIG SET")) {
                boolean temporary = finding.rule() == Rule.WRITES_REFUSED;
                assertThat(finding.mend())
                    .contains(temporary ? "redis.conf" : ConfigAdvice.PERMANENT)
                    .doesNotContain("CONFIG REWRITE");
              }
            });
  }

  @Test
  void anIgnoredPasswordIsNotBlamedOnMasterauth() {
    Deployment deployment = Deployment.good();
    deployment.server(ONE).info.put("master_link_status", "down");
    deployment.server(MASTER).ignoresRequirepass = Optional.of(true);
    assertThat(finding(deployment, Rule.LINK_DOWN).mend()).contains("masterauth");

    deployment.server(ONE).config.put("masteruser", "");
    assertThat(finding(deployment, Rule.LINK_DOWN).mend())
        .contains("requirepass-ignored")
        .doesNotContain("masterauth");
  }

  @Test
  void aReplacedNodeNeedsNoFurtherAction() {
    Deployment deployment = Deployment.good();
    deployment.elect();
    deployment.server(TWO).problem = "refused";
    down(deployment, TWO);
    assertThat(finding(deployment, Rule.NODE_SILENT).mend()).contains("remove it from");

    deployment.election.members = List.of(MASTER, ONE);
    assertThat(finding(deployment, Rule.NODE_SILENT).mend())
        .contains("no action is needed")
        .doesNotContain("remove it from");
  }

  private static void connections(Deployment deployment, int clients) {
    deployment
        .server(MASTER)
        .info
        .putAll(
            Map.of(
                "maxclients", "100", "connected_clients", "" + clients, "connected_slaves", "2"));
  }

  private static void tls(Deployment deployment, String address, String announced) {
    deployment
        .server(TWO)
        .config
        .putAll(Map.of("tls-replication", "yes", "replica-announce-ip", announced));
    deployment.servers.put(address, deployment.servers.remove(TWO));
  }

  @Test
  void everyRuleIsAmongThem() {
    Set<Rule> tried =
        spoilt()
            .flatMap(a -> ((List<?>) a.get()[1]).stream())
            .map(Rule.class::cast)
            .collect(Collectors.toCollection(() -> EnumSet.noneOf(Rule.class)));
    assertThat(tried).containsExactlyInAnyOrder(Rule.values());
  }

  @Test
  void aNodeWithTwoAddressesIsOneAndBehindNatIsNamedWithBoth() {
    Deployment deployment = Deployment.good();
    deployment.server(TWO).problem = "timed out";
    Deployment.Server outside = new Deployment.Server(TWO);
    outside.replicaOf(MASTER);
    deployment.servers.put("192.0.2.7:7003", outside);
    assertThat(Doctor.examine(deployment.facts()))
        .singleElement()
        .satisfies(f -> assertThat(f.rule()).isEqualTo(Rule.ADDRESS_UNREACHABLE))
        .satisfies(f -> assertThat(f.where()).containsExactly(TWO))
        .satisfies(f -> assertThat(f.what()).contains("The same node responds at 192.0.2.7:7003"));

    NodeFacts given =
        NodeFacts.told(
            new NodeAddress("localhost", 6379),
            deployment.server(MASTER).said(),
            Map.of(),
            NodeFacts.Access.UNKNOWN);
    List<NodeFacts> twice = new ArrayList<>(List.of(given));
    twice.addAll(Deployment.good().facts().nodes());
    assertThat(new Facts("g", twice, List.of()).nodes())
        .extracting(n -> n.address().toString())
        .containsExactly(MASTER, ONE, TWO);
  }

  /** Monitors that tell IP addresses, replicas that were told a name. */
  @Test
  void theMasterIsKnownByWhateverAddressItAnswersAt() {
    Deployment deployment = Deployment.good();
    deployment.watchers.values().forEach(w -> w.master.put("ip", "redis-1"));
    assertThat(deployment.facts().master()).map(n -> n.address().toString()).contains(MASTER);
    assertThat(Doctor.examine(deployment.facts())).isEmpty();
  }

  /** It would make monitors forget the replicas that they are to promote. */
  @Test
  void nobodyIsToldToResetMonitorsWhileTheMasterIsDown() {
    Deployment deployment = Deployment.good();
    deployment.server(TWO).problem = "refused";
    down(deployment, TWO);
    assertThat(mending(deployment)).contains("SENTINEL RESET mymaster");
    deployment.server(MASTER).problem = "refused";
    deployment.watcher(3).problem = "refused";
    assertThat(mending(deployment)).contains("Start the server").doesNotContain("RESET");
  }

  /** The monitors report no obstacle until the third one has been missing for downAfter. */
  @Test
  void monitorsWithoutStateDoNotCountTowardsAFailover() {
    Deployment deployment = Deployment.good();
    deployment.watcher(3).problem = "refused";
    peers(deployment, p -> p.put("flags", "sentinel,disconnected"));
    assertThat(finding(deployment, Rule.MONITOR_SILENT).what()).contains("Enough other monitors");

    deployment.watcher(2).master.put("state-missing", "1");
    assertThat(finding(deployment, Rule.MONITOR_SILENT).what()).doesNotContain("Enough");
    Finding withheld = finding(deployment, Rule.VOTES_WITHHELD);
    assertThat(withheld.where()).containsExactly("10.0.1.2:26379");
    assertThat(withheld.what()).contains("without saved state", "No failover is possible");
    assertThat(withheld.mend()).contains("or wait");

    watchers(deployment, w -> w.master.put("copies", "1"));
    assertThat(finding(deployment, Rule.VOTES_WITHHELD).mend()).doesNotContain("wait");

    deployment.server(MASTER).problem = "refused";
    assertThat(finding(deployment, Rule.NO_MASTER).mend())
        .startsWith("Too few monitors can vote")
        .doesNotContain("wait");
  }

  private static Finding finding(Deployment deployment, Rule rule) {
    return Doctor.examine(deployment.facts()).stream()
        .filter(f -> f.rule() == rule)
        .findFirst()
        .orElseThrow();
  }

  private static String mending(Deployment deployment) {
    return Doctor.examine(deployment.facts()).stream()
        .map(Finding::mend)
        .collect(Collectors.joining("\n"));
  }

  @Test
  void aReplicaThatNeverReachedItsMasterHasNoTimeSince() {
    Deployment deployment = Deployment.good();
    deployment.server(ONE).info.put("master_link_status", "down");
    deployment.server(ONE).info.put("master_link_down_since_seconds", "-1");
    assertThat(Doctor.examine(deployment.facts()))
        .singleElement()
        .satisfies(f -> assertThat(f.what()).contains(MASTER + " since it started. "));
    assertThat(deployment.facts().lagSeconds(deployment.facts().nodes().get(1))).isEmpty();
  }

  private static Arguments spoil(Consumer<Deployment> spoil, Rule... expected) {
    return Arguments.of(spoil, List.of(expected));
  }

  private static Arguments spoil(
      Consumer<Deployment> spoil,
      Consumer<Deployment> more,
      Consumer<Deployment> evenMore,
      Rule... expected) {
    return Arguments.of(spoil.andThen(more).andThen(evenMore), List.of(expected));
  }

  private static Arguments spoil(
      Consumer<Deployment> spoil, Consumer<Deployment> more, Rule... expected) {
    return Arguments.of(spoil.andThen(more), List.of(expected));
  }

  /** The monitors let us in, the nodes do not. */
  private static void withoutPasswords(Deployment deployment) {
    all(
        deployment,
        s -> {
          s.problem = "NOAUTH Authentication required.";
          s.refuses = true;
        });
  }

  private static void askedWhileMuchIsWritten(Deployment deployment) {
    deployment.rate = OptionalLong.of(100_000_000);
    deployment.server(MASTER).info.put("master_repl_offset", "90000000");
  }

  private static void evicting(Deployment deployment, String policy) {
    all(deployment, s -> s.config.put("maxmemory-policy", policy));
  }

  /** As managed services do. */
  private static void evictingInSecret(Deployment deployment) {
    all(deployment, s -> s.config.clear());
    deployment.server(MASTER).info.put("maxmemory", "1073741824");
    deployment.server(MASTER).info.put("maxmemory_policy", "allkeys-lru");
  }

  private static void protectedBefore7(Deployment deployment) {
    all(
        deployment,
        s -> {
          s.info.put("redis_version", "6.2.14");
          s.config.put("protected-mode", "yes");
          s.open = Optional.of(true);
        });
  }

  private static void all(Deployment deployment, Consumer<Deployment.Server> change) {
    deployment.servers.values().forEach(change);
  }

  private static void watchers(Deployment deployment, Consumer<Deployment.Watcher> change) {
    deployment.watchers.values().forEach(change);
  }

  private static void peers(Deployment deployment, Consumer<Map<String, String>> change) {
    watchers(
        deployment,
        w -> w.peers.stream().filter(p -> p.get("ip").equals("10.0.1.3")).forEach(change));
  }

  private static void buffers(Deployment deployment, String limit) {
    all(deployment, s -> s.config.put("client-output-buffer-limit", "normal 0 0 0 " + limit));
  }

  private static void down(Deployment deployment, String replica) {
    deployment.server(MASTER).info.remove("slave1");
    deployment.server(MASTER).info.put("min_slaves_good_slaves", "1");
    watchers(
        deployment,
        w ->
            w.replicas.stream()
                .filter(r -> replica.startsWith(r.get("ip")))
                .forEach(r -> r.put("flags", "slave,s_down,disconnected")));
  }

  private static void alone(Deployment deployment) {
    deployment.servers.keySet().removeAll(Set.of(ONE, TWO));
    deployment.server(MASTER).config.put("min-replicas-to-write", "1");
    deployment.server(MASTER).info.remove("min_slaves_good_slaves");
    Arrays.asList("slave0", "slave1").forEach(deployment.server(MASTER).info::remove);
  }

  private static void five(Deployment deployment) {
    for (int i = 4; i <= 5; i++) {
      String address = "10.0.1." + i + ":26379";
      Deployment.Watcher watcher = new Deployment.Watcher(address);
      deployment.watchers.put(address, watcher);
    }
    deployment.watchers.forEach(
        (own, w) -> {
          w.master.put("quorum", "3");
          w.peers.clear();
          deployment.watchers.keySet().stream()
              .filter(a -> !a.equals(own))
              .forEach(a -> w.peers.add(Deployment.instance(a)));
        });
  }
}
