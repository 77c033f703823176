package io.github.jedisfailover.acceptance.election;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.acceptance.election.ChaosWrite.Outcome;
import io.github.jedisfailover.config.Durability;
import io.github.jedisfailover.testing.RedisBinary;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.Seeds;
import io.github.jedisfailover.testsupport.Waits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalTime;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Three JVMs with node election write with the default durability while nodes and JVMs are killed,
 * frozen and partitioned at random. After each round, the group must be healthy, and every node
 * must have each acknowledged write exactly once. No read may miss a write that any JVM has
 * completed, so the test fails with {@code -Dchaos.consistency=eventual}.
 *
 * <p>{@code -Drounds=100} runs more rounds, and {@code -Dchaos.seed=2} runs other ones. {@code
 * -Dchaos.first=40 -Drounds=1} repeats the faults of one round. {@code -Dchaos.server=6.2} uses the
 * server of embedded-redis. Partitions are left out unless the test has root and iptables.
 *
 * <p>The clients send two thirds of the {@code RPUSH} and {@code INCR} commands in scripts. To
 * shorten the rounds, {@code downAfter} is 10 s and {@code hungAfter} 6 s.
 *
 * <p>A run of 30 rounds must retry a write. With {@code -Dchaos.durability=async}, writes may be
 * lost, but none may be applied twice or despite a refusal.
 *
 * <p>For each proven report of lost writes, the master must lack a call that the reporting client
 * has acknowledged within the reported period. With {@code async} and partitions, a run of 10
 * rounds must have such a report.
 */
@Tag("random")
@Tag("chaos")
class ElectionChaosIT {
  private static final long SEED = Seeds.option("chaos.seed", 0).orElse(8);
  private static final boolean CARRIED = "6.2".equals(System.getProperty("chaos.server"));

  /**
   * The writes are paced, so a crash often finds none in flight. {@code .ci/long chaos} runs this
   * many rounds.
   */
  private static final int ENOUGH_FOR_A_RETRY = 30;

  private static final int ENOUGH_FOR_A_LOSS = 10;

  /** Three new JVMs can take a minute to start on an overloaded machine. */
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path logs;

  private ChaosStage stage;
  private List<ChaosWrite> settled;
  private int audited;
  private final Set<ChaosLoss> confirmed = new HashSet<>();

  @Test
  void everyAcknowledgedWriteSurvivesOnceAndTheGroupRecovers() throws IOException {
    try (RedisServers servers = CARRIED ? RedisServers.carried() : RedisServers.open();
        ChaosStage opened = new ChaosStage(servers, logs)) {
      stage = opened;
      try {
        summarize(servers.binary(), playAll());
      } catch (AssertionError | RuntimeException e) {
        for (RedisNode node : stage.group().nodes()) {
          Files.writeString(logs.resolve("redis-" + node.port() + ".log"), node.output());
        }
        System.out.printf("The logs are in %s.%n%s%n", logs, stage.describe());
        throw e;
      }
    }
  }

  private Seeds.Range playAll() {
    settled = recover();
    Seeds.Range rounds = Seeds.chaos(2).run(this::playAndAudit);
    rounds.check(count -> audit("all rounds", settled));
    if (!CARRIED) {
      rounds.checkFrom(
          ENOUGH_FOR_A_RETRY,
          count -> assertThat(absentRetries()).as("absent retries").isPositive());
      if (ChaosRound.losesWrites(stage.canPartition())) {
        rounds.checkFrom(ENOUGH_FOR_A_LOSS, count -> awaitReport());
      }
    }
    return rounds;
  }

  /** The report of the last round can arrive after the group is healthy. */
  private void awaitReport() {
    await("a proven report of lost writes").until(() -> !reports().isEmpty());
    auditReports("all rounds");
  }

  private List<ChaosLoss> reports() {
    return stage.jvms().stream().flatMap(jvm -> jvm.losses().stream()).toList();
  }

  private long absentRetries() {
    return stage.jvms().stream().mapToLong(ChaosJvm::absentRetries).sum();
  }

  private void playAndAudit(long number) throws InterruptedException {
    int before = settled.size();
    settled = play(Math.toIntExact(number));
    // A fault can also destroy older writes, so the audit includes the previous round.
    audit("round " + number, settled.subList(audited, settled.size()));
    audited = before;
  }

  /** Returns the writes that every node must now reflect. */
  private List<ChaosWrite> play(int number) throws InterruptedException {
    Random random = new Random(new SplittableRandom(SEED * 1_000_000 + number).nextLong());
    ChaosRound round = ChaosRound.draw(number, random, stage.canPartition());
    System.out.printf("%tT.%<tL seed %d, round %d: %s%n", LocalTime.now(), SEED, number, round);
    if (round.snapshot()) {
      stage.group().nodes().forEach(node -> node.command("SAVE"));
    }
    ChaosTargets targets = new ChaosTargets(stage, random);
    targets.refresh();
    round.faults().get(0).begin(stage, targets);
    if (round.faults().size() > 1) {
      if (round.gapMillis() > 0) {
        TimeUnit.MILLISECONDS.sleep(round.gapMillis());
        targets.refresh();
      }
      round.faults().get(1).begin(stage, targets);
    }
    long struck = System.nanoTime();
    System.out.printf("%tT.%<tL   struck %s%n", LocalTime.now(), targets);
    TimeUnit.MILLISECONDS.sleep(round.holdMillis());
    if (round.awaitsWrites()) {
      patiently("a write despite the faults")
          .until(() -> stage.jvms().stream().anyMatch(jvm -> jvm.hasWrittenSince(struck)));
    }
    long repaired = System.nanoTime();
    List<ChaosWrite> writes = recover();
    System.out.printf(
        "%tT.%<tL   repaired after %d ms, healthy %d ms later%n",
        LocalTime.now(),
        TimeUnit.NANOSECONDS.toMillis(repaired - struck),
        TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - repaired));
    return writes;
  }

  /** Ends all faults, and returns the writes that had ended before the group was seen healthy. */
  private List<ChaosWrite> recover() {
    stage.repair();
    long repaired = System.nanoTime();
    AtomicReference<List<ChaosWrite>> writes = new AtomicReference<>();
    patiently("a healthy group")
        .untilAsserted(
            () -> {
              writes.set(stage.writes());
              stage.assertHealthy(repaired);
            });
    return writes.get();
  }

  /** Repeats an audit only if the node does not answer. A violation fails the test at once. */
  private void audit(String scope, List<ChaosWrite> writes) {
    assertThat(writes).anyMatch(ChaosWrite::isAcknowledged);
    for (RedisNode node : stage.group().nodes()) {
      List<String> violations =
          patiently("the data of " + node)
              .until(() -> ChaosAudit.violations(writes, node.address()), Objects::nonNull);
      assertThat(violations).as("seed %d, %s, node %s", SEED, scope, node).isEmpty();
    }
    auditReports(scope);
    if (ChaosApplication.DURABLE) {
      assertThat(stage.counter().staleReads())
          .as("seed %d, %s, stale reads", SEED, scope)
          .isEmpty();
      assertThat(stage.counter().checkedReads()).as("checked reads").isPositive();
    }
  }

  private void auditReports(String scope) {
    for (ChaosLoss report : reports()) {
      if (confirmed.add(report)) {
        assertThat(ChaosApplication.DURABILITY)
            .as("seed %d, %s, %s", SEED, scope, report)
            .isNotEqualTo(Durability.REPLICATED);
        // The application can print the report before the outcome of the lost call.
        long lost =
            patiently("seed %d, %s, a lost call for %s".formatted(SEED, scope, report))
                .atMost(Waits.DEFAULT)
                .ignoreExceptionsMatching(
                    e -> e instanceof JedisException || e instanceof IllegalStateException)
                .until(() -> lostCalls(report), calls -> calls > 0);
        System.out.printf(
            "%tT.%<tL   %s reports about %d lost writes, and the master lacks %d%n",
            LocalTime.now(), report.client(), report.writes(), lost);
      }
    }
  }

  private long lostCalls(ChaosLoss report) {
    return ChaosAudit.lostCalls(report, stage.writes(), stage.group().master().address());
  }

  private static ConditionFactory patiently(String condition) {
    return await(condition)
        .pollInSameThread()
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(250))
        .atMost(PATIENCE)
        .ignoreExceptionsInstanceOf(JedisException.class);
  }

  private void summarize(RedisBinary server, Seeds.Range rounds) {
    Map<Outcome, Long> outcomes =
        stage.writes().stream()
            .collect(
                Collectors.groupingBy(ChaosWrite::outcome, TreeMap::new, Collectors.counting()));
    System.out.printf(
        "%s %s: %s %s partitions, %d JVMs, epoch %d, writes %s, %d absent retries, %d proven reports, %d reads, %d failed reads%n",
        server.serverName(),
        server.version(),
        rounds,
        stage.canPartition() ? "with" : "without",
        stage.jvms().stream().mapToInt(ChaosJvm::starts).sum(),
        stage.jvms().get(0).status().epoch(),
        outcomes,
        absentRetries(),
        confirmed.size(),
        stage.counter().checkedReads(),
        stage.counter().failedReads());
  }
}
