package io.github.jedisfailover.internal.program.doctor;

import io.github.jedisfailover.internal.base.text.ConfigAdvice;
import io.github.jedisfailover.internal.base.text.Parsed;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Stream;

/** What becomes of the data. */
final class DataRules {
  private static final long MIB = 1L << 20;
  private static final long BACKLOG_SECONDS = 60;
  private static final long USUAL_BACKLOG = 64 * MIB;
  private static final long BACKLOG_SHARE = 8;
  private static final long SMALLEST_BUFFER = 32 * MIB;
  private static final String MIN_REPLICAS = "min-replicas-to-write";

  private DataRules() {}

  static Stream<Finding> of(Facts facts) {
    return Stream.of(
            persistence(facts),
            failing(facts),
            finalSnapshots(facts),
            minReplicas(facts),
            refused(facts),
            writable(facts),
            backlog(facts),
            largeBacklog(facts),
            buffers(facts))
        .flatMap(s -> s);
  }

  static boolean forgets(NodeFacts node) {
    return node.setting("save").filter(String::isBlank).isPresent()
        && node.setting("appendonly").filter("no"::equals).isPresent();
  }

  private static Stream<Finding> persistence(Facts facts) {
    if (facts.masters().stream().noneMatch(DataRules::forgets)) {
      return Stream.empty();
    }
    return Finding.ifAny(
        facts.nodes(DataRules::forgets),
        Rule.NO_PERSISTENCE,
        "Persistence is off (save \"\" and appendonly no). A master that restarts"
            + " before a failover comes back empty, and its replicas can then lose their"
            + " data too.",
        "Run CONFIG SET appendonly yes on all nodes"
            + ConfigAdvice.PERMANENT
            + ". "
            + ConfigAdvice.AWAIT_APPEND_ONLY_FILE
            + " If the data need not persist, disable automatic restarts. This library's monitors replace a master that"
            + " restarts empty, but Redis Sentinels do not.");
  }

  private static Stream<Finding> failing(Facts facts) {
    return Finding.ifAny(
        facts.nodes(
            n ->
                n.info().field("rdb_last_bgsave_status").equals("err")
                    || n.info().field("aof_last_write_status").equals("err")),
        Rule.PERSISTENCE_FAILS,
        "The last write to disk failed. A master may reject writes with MISCONF,"
            + " and a restart loses data.",
        "Check the server's log. The usual causes are a full disk and too little"
            + " memory to fork.");
  }

  private static Stream<Finding> finalSnapshots(Facts facts) {
    String problem =
        "The server saves a snapshot when it stops, although it restarts from its append-only"
            + " file. If it is the master, writes block until the snapshot is complete.";
    return Stream.concat(
        Finding.ifAny(
            facts.nodes(n -> savesFinalSnapshot(n) && !n.before7()),
            Rule.FINAL_SNAPSHOT,
            problem,
            "Run CONFIG SET shutdown-on-sigterm nosave" + ConfigAdvice.PERMANENT + "."),
        Finding.ifAny(
            facts.nodes(n -> savesFinalSnapshot(n) && n.before7()),
            Rule.FINAL_SNAPSHOT,
            problem,
            "Run CONFIG SET save \"\""
                + ConfigAdvice.PERMANENT
                + ". This also"
                + " ends the periodic snapshots, so run BGSAVE before each backup of dump.rdb."));
  }

  private static boolean savesFinalSnapshot(NodeFacts node) {
    List<String> flags = List.of(node.setting("shutdown-on-sigterm").orElse("").split(" "));
    boolean hasSavePoints = !node.setting("save").orElse("").isBlank();
    return node.setting("appendonly").filter("yes"::equals).isPresent()
        && (flags.contains("save") || hasSavePoints && !flags.contains("nosave"));
  }

  private static Stream<Finding> minReplicas(Facts facts) {
    return Finding.ifAny(
        facts.nodes(
            n ->
                Stream.of(MIN_REPLICAS, "min-replicas-max-lag")
                    .anyMatch(s -> n.numberSetting(s).equals(OptionalLong.of(0)))),
        Rule.MIN_REPLICAS_UNSET,
        "min-replicas-to-write or min-replicas-max-lag is 0. A master in a network"
            + " partition keeps acknowledging writes, which are lost when the partition"
            + " heals.",
        "Run CONFIG SET min-replicas-to-write 1 and CONFIG SET min-replicas-max-lag"
            + " 2 on all nodes"
            + ConfigAdvice.PERMANENT
            + ". With only one replica, the master then rejects writes"
            + " while that replica is down.");
  }

  private static Stream<Finding> refused(Facts facts) {
    return facts.master().stream()
        .filter(
            m -> {
              OptionalLong good = m.info().number("min_slaves_good_slaves");
              return good.isPresent() && m.numberSetting(MIN_REPLICAS).orElse(0) > good.getAsLong();
            })
        .map(
            m ->
                Finding.at(
                    Rule.WRITES_REFUSED,
                    List.of(m.address()),
                    "The master rejects writes with NOREPLICAS, because min-replicas-to-write is "
                        + m.numberSetting(MIN_REPLICAS).orElse(0)
                        + " and the number of healthy replicas is "
                        + m.info().field("min_slaves_good_slaves")
                        + ".",
                    "Restore the replicas. If availability matters more than durability, lower"
                        + " min-replicas-to-write with CONFIG SET until then. Afterwards restore the value,"
                        + " also in redis.conf if a rewrite has saved it there."));
  }

  private static Stream<Finding> writable(Facts facts) {
    return Finding.ifAny(
        facts.nodes(n -> n.setting("replica-read-only").filter("no"::equals).isPresent()),
        Rule.REPLICA_WRITABLE,
        "Replicas accept writes (replica-read-only no). A write that reaches a"
            + " replica by mistake is not replicated and is lost at the next full"
            + " resynchronization.",
        "Run CONFIG SET replica-read-only yes on all nodes" + ConfigAdvice.PERMANENT + ".");
  }

  private static Stream<Finding> backlog(Facts facts) {
    long rate = facts.bytesPerSecond().orElse(0);
    long wanted = Math.max(MIB + 1, rate * BACKLOG_SECONDS);
    long limit = memoryLimit(facts);
    long mend = Math.max(usualBacklog(limit), Long.highestOneBit(Math.max(1, wanted - 1)) * 2);
    return Finding.ifAny(
        facts.nodes(n -> n.backlog().orElse(wanted) < wanted),
        Rule.BACKLOG_SMALL,
        "repl-backlog-size "
            + (rate > 0
                ? "is at most 1 MiB or holds less than a minute of writes (now "
                    + rate
                    + " bytes/s)"
                : "is at most 1 MiB")
            + ". A replica may need a full resynchronization after a short disconnect or"
            + " a failover.",
        (mend >= limit / 2
                ? "The backlog counts towards maxmemory, so first raise that by "
                    + 2 * mend
                    + " bytes. "
                : "")
            + setBacklog(mend));
  }

  private static Stream<Finding> largeBacklog(Facts facts) {
    return Finding.ifAny(
        facts.nodes(n -> n.backlog().orElse(0) >= n.memoryLimit().orElse(Long.MAX_VALUE) / 2),
        Rule.BACKLOG_LARGE,
        "repl-backlog-size is at least half of maxmemory, towards which it counts. Once the"
            + " backlog has filled, the master evicts keys or rejects writes with OOM, even if it"
            + " has little data.",
        setBacklog(usualBacklog(memoryLimit(facts))) + " Alternatively, raise maxmemory.");
  }

  /** Any node can become the master, so the lowest limit applies. */
  private static long memoryLimit(Facts facts) {
    return facts.nodes().stream()
        .flatMapToLong(n -> n.memoryLimit().stream())
        .min()
        .orElse(Long.MAX_VALUE);
  }

  private static long usualBacklog(long memoryLimit) {
    return Math.min(USUAL_BACKLOG, memoryLimit / BACKLOG_SHARE);
  }

  private static String setBacklog(long bytes) {
    return "Run CONFIG SET repl-backlog-size "
        + bytes
        + " on all nodes"
        + ConfigAdvice.PERMANENT
        + ".";
  }

  private static Stream<Finding> buffers(Facts facts) {
    return Finding.ifAny(
        facts.nodes(DataRules::cutsReplicas),
        Rule.OUTPUT_BUFFER_SMALL,
        "client-output-buffer-limit replica is below 32 MiB or, before Redis 7.0,"
            + " below the backlog size. Under heavy writes, a full resynchronization is"
            + " aborted and restarted indefinitely.",
        "Run CONFIG SET client-output-buffer-limit \"replica 256mb 64mb 60\" or set higher limits"
            + ConfigAdvice.PERMANENT
            + ".");
  }

  private static boolean cutsReplicas(NodeFacts node) {
    List<String> words =
        Arrays.asList(node.setting("client-output-buffer-limit").orElse("").split(" "));
    int at = Math.max(words.indexOf("slave"), words.indexOf("replica"));
    if (at < 0 || words.size() < at + 3) {
      return false;
    }
    long hard = Parsed.number(words.get(at + 1)).orElse(0);
    long soft = Parsed.number(words.get(at + 2)).orElse(0);
    long backlog = node.backlog().orElse(0);
    // Since 7.0 a hard limit below the backlog counts as high as that.
    boolean hardCuts =
        node.before7()
            ? hard < Math.max(backlog, SMALLEST_BUFFER)
            : Math.max(hard, backlog) < SMALLEST_BUFFER;
    return hard > 0 && hardCuts || soft > 0 && soft < SMALLEST_BUFFER;
  }
}
