package io.github.jedisfailover.acceptance.durability;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.DurableStage;
import io.github.jedisfailover.acceptance.fixture.Workload;
import io.github.jedisfailover.config.Durability;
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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Each write that was confirmed by copies is there after each fault, and none is there twice:
 * {@code -Drounds=200} for more, {@code -Dfault=NAME} for one fault, {@code -Dshared=ON} over
 * shared connections, {@code -Dconfirmed.results=FILE} adds a line for each round, so that several
 * runs add up.
 */
class ConfirmedWritesIT {
  private static final int ROUNDS = Integer.getInteger("rounds", 2);
  private static final String ONLY = System.getProperty("fault", "");
  private static final int WRITERS = 4;

  private DurableStage stage;
  private RedisFailoverClient replicated;
  private RedisFailoverClient async;

  /** What happens in a round, while clients write. */
  enum Fault {
    /** The replica that is preferred stands still just before, in the end the other one too. */
    KILLED_BEHIND_A_FROZEN_ONE,
    /** A supervisor starts it at once, with what its last snapshot has. */
    RESTARTED_FROM_A_SNAPSHOT,
    /** The voters cannot log in there any more, and its clients can. */
    REPLACED_WHILE_IT_LIVES,
    /** With one replica, which goes on to confirm. */
    CUT_OFF_WITH_A_REPLICA
  }

  /** What became of one round's writes of one kind. */
  private record Account(int confirmed, int lost, int twice) {}

  @ParameterizedTest
  @EnumSource(Fault.class)
  void confirmedIsKept(Fault fault) throws Exception {
    assumeTrue(ONLY.isEmpty() || ONLY.equals(fault.name()), "another fault was asked for");
    assumeTrue(
        fault != Fault.CUT_OFF_WITH_A_REPLICA || Partition.missing().isEmpty(),
        Partition.missing());
    stage = new DurableStage(1);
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
      befall(fault, master);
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
            "%s: replicated %d confirmed, %d lost, %d twice; async %d confirmed, %d lost, %d twice%n",
            fault,
            kept.confirmed(),
            kept.lost(),
            kept.twice(),
            others.confirmed(),
            others.lost(),
            others.twice());
    System.out.print(line);
    tell(line);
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

  private void befall(Fault fault, RedisNode master) throws InterruptedException {
    List<RedisNode> replicas = stage.group().replicas();
    RedisNode preferred = replicas.get(0);
    switch (fault) {
      case KILLED_BEHIND_A_FROZEN_ONE -> {
        preferred.command("CONFIG", "SET", "replica-priority", "10");
        preferred.freeze();
        TimeUnit.MILLISECONDS.sleep(100); // so long it misses what others confirm
        replicas.get(1).freeze();
        TimeUnit.MILLISECONDS.sleep(30); // and so long nobody confirms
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
        TimeUnit.MILLISECONDS.sleep(200); // these writes are not in it
        master.kill();
        DurableStage.startAgain(master);
      }
      case REPLACED_WHILE_IT_LIVES -> {
        DurableStage.lockVotersOut(master);
        await("a replica leads beside it")
            .ignoreExceptionsInstanceOf(JedisException.class)
            .until(() -> replicas.stream().anyMatch(r -> "master".equals(r.role())));
        TimeUnit.MILLISECONDS.sleep(500); // so long both are written to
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

  private static void tell(String line) throws IOException {
    String file = System.getProperty("confirmed.results");
    if (file != null) {
      Files.writeString(Path.of(file), line, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }
  }
}
