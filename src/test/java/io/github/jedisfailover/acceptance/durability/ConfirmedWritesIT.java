package io.github.jedisfailover.acceptance.durability;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.DurableStage;
import io.github.jedisfailover.acceptance.fixture.Stage;
import io.github.jedisfailover.acceptance.fixture.Workload;
import io.github.jedisfailover.config.Durability;
import io.github.jedisfailover.config.ElectionMode;
import io.github.jedisfailover.testing.Partition;
import io.github.jedisfailover.testing.RedisNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Each write that replicas have acknowledged survives each fault exactly once. {@code -Drounds=200}
 * runs more rounds, and {@code -Dfault=NAME} selects a fault. {@code -Dconfirmed.results=FILE}
 * appends a line for each round.
 */
@ParameterizedClass
@EnumSource(ElectionMode.class)
class ConfirmedWritesIT {
  private static final int ROUNDS = Integer.getInteger("rounds", 2);
  private static final String ONLY = System.getProperty("fault", "");
  private static final int WRITERS = 4;

  @Parameter ElectionMode mode;

  private DurableStage stage;
  private RedisFailoverClient replicated;
  private RedisFailoverClient async;

  /** The fault that the master has in a round, while clients write. */
  enum Fault {
    /** The preferred replica is frozen before the crash, and then the other one too. */
    KILLED_BEHIND_A_FROZEN_ONE,
    /** A supervisor restarts the master at once from its last snapshot. */
    RESTARTED_FROM_A_SNAPSHOT,
    /** The master rejects the credentials of the monitors, but still serves its clients. */
    REPLACED_WHILE_IT_LIVES,
    /** The master is partitioned with one replica, which keeps acknowledging writes. */
    CUT_OFF_WITH_A_REPLICA
  }

  /** The results of one round's writes with one durability. */
  private record Account(int confirmed, int lost, int twice) {}

  @ParameterizedTest
  @EnumSource(Fault.class)
  void everyAcknowledgedWriteSurvivesOnce(Fault fault) throws Exception {
    assumeTrue(ONLY.isEmpty() || ONLY.equals(fault.name()), "another fault was asked for");
    assumeTrue(
        fault != Fault.CUT_OFF_WITH_A_REPLICA || Partition.missing().isEmpty(),
        Partition.missing());
    stage = new DurableStage(mode, 1);
    replicated = stage.client("replicated", Durability.REPLICATED);
    async = stage.client("async", Durability.ASYNC);
    int lost = 0;
    int twice = 0;
    try {
      for (int round = 1; round <= ROUNDS; round++) {
        Account account = play(fault, round);
        lost += account.lost();
        twice += account.twice();
      }
    } finally {
      replicated.close();
      async.close();
      stage.close();
    }
    assertThat(lost).as("confirmed writes that are gone").isZero();
    assertThat(twice).as("writes that are there twice").isZero();
  }

  private Account play(Fault fault, int round) throws Exception {
    RedisNode master = stage.group().master();
    Set<String> copied = ConcurrentHashMap.newKeySet();
    Set<String> plain = ConcurrentHashMap.newKeySet();
    AtomicBoolean ends = new AtomicBoolean();
    Thread left = PinnedWriter.start(master, "copied:" + round, copied, ends);
    try (Workload safe = write(replicated, "copied:" + round, copied);
        Workload fast = write(async, "plain:" + round, plain)) {
      safe.awaitMore(50);
      fast.awaitMore(50);
      inject(fault, master);
      stage.awaitWhole();
      safe.awaitMore(50);
    }
    ends.set(true);
    left.join();
    stage.group().awaitReplicated();
    Account kept = account("copied:" + round, copied);
    Account others = account("plain:" + round, plain);
    String line =
        String.format(
            "%s, %s: replicated %d confirmed, %d lost, %d twice; async %d confirmed, %d lost, %d twice%n",
            mode,
            fault,
            kept.confirmed(),
            kept.lost(),
            kept.twice(),
            others.confirmed(),
            others.lost(),
            others.twice());
    System.out.print(line);
    appendResult(line);
    return kept;
  }

  private static Workload write(RedisFailoverClient client, String key, Set<String> confirmed) {
    return Workload.start(
        key,
        WRITERS,
        (thread, turn) -> {
          String element = thread + "-" + turn;
          client.rpush(key, element);
          confirmed.add(element);
        });
  }

  private void inject(Fault fault, RedisNode master) throws InterruptedException {
    List<RedisNode> replicas = stage.group().replicas();
    RedisNode preferred = replicas.get(0);
    switch (fault) {
      case KILLED_BEHIND_A_FROZEN_ONE -> {
        preferred.command("CONFIG", "SET", "replica-priority", "10");
        preferred.freeze();
        TimeUnit.MILLISECONDS.sleep(100); // It misses the writes of this period.
        replicas.get(1).freeze();
        TimeUnit.MILLISECONDS.sleep(30); // No replica acknowledges in this period.
        master.kill();
        replicas.get(1).thaw();
        TimeUnit.MILLISECONDS.sleep(300);
        preferred.thaw();
        stage.group().awaitMasterOtherThan(master);
        DurableStage.startAgain(master);
        preferred.command("CONFIG", "SET", "replica-priority", "100");
      }
      case RESTARTED_FROM_A_SNAPSHOT -> {
        master.command("SAVE");
        TimeUnit.MILLISECONDS.sleep(200); // The snapshot lacks the writes of this period.
        master.kill();
        DurableStage.startAgain(master);
      }
      case REPLACED_WHILE_IT_LIVES -> {
        DurableStage.lockVotersOut(master);
        BooleanSupplier promoted = () -> replicas.stream().anyMatch(r -> "master".equals(r.role()));
        if (mode == ElectionMode.NODES) {
          assertThat(Stage.holds(Stage.DOWN_AFTER.multipliedBy(3), () -> !promoted.getAsBoolean()))
              .as("node election keeps a master that its replicas reach")
              .isTrue();
        } else {
          await("a replica leads beside it")
              .ignoreExceptionsInstanceOf(JedisException.class)
              .until(promoted::getAsBoolean);
          TimeUnit.MILLISECONDS.sleep(500); // Both masters receive writes in this period.
        }
        DurableStage.letVotersIn(master);
      }
      case CUT_OFF_WITH_A_REPLICA -> {
        try (Partition cut = Partition.open()) {
          stage.cutOffAllBut(replicas.get(1), cut);
          TimeUnit.SECONDS.sleep(4);
          assertThat(stage.group().node(replicas.get(1).address()).role()).isEqualTo("slave");
        }
      }
      default -> throw new IllegalArgumentException(fault.toString());
    }
  }

  private Account account(String key, Set<String> confirmed) {
    List<String> kept = async.lrange(key, 0, -1);
    Set<String> different = new HashSet<>(kept);
    Set<String> lost = new HashSet<>(confirmed);
    lost.removeAll(different);
    return new Account(confirmed.size(), lost.size(), kept.size() - different.size());
  }

  private static void appendResult(String line) throws IOException {
    String file = System.getProperty("confirmed.results");
    if (file != null) {
      Files.writeString(Path.of(file), line, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }
  }
}
