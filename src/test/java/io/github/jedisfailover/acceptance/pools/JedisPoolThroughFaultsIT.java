package io.github.jedisfailover.acceptance.pools;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.JedisFailoverPool;
import io.github.jedisfailover.acceptance.fixture.Stage;
import io.github.jedisfailover.acceptance.fixture.Workload;
import io.github.jedisfailover.testing.LocalMonitors;
import io.github.jedisfailover.testing.RedisNode;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisPoolConfig;

/** Many callers of few Jedis objects when the master is killed, frozen or replaced. */
@Tag("alone") // It measures the longest call.
class JedisPoolThroughFaultsIT {
  private static final int CALLERS = 200;
  private static final int OBJECTS = 4;
  private static final Duration MAX_WAIT = Duration.ofSeconds(15);

  /** Calls per caller after the fault, in the mean at least. */
  private static final int TURNS = 10;

  private static final int FEWEST_TURNS = 2;
  private static final int ROUND_TRIPS = 20;

  enum Fault {
    SIGKILL,
    SIGSTOP,
    SWITCHOVER
  }

  @ParameterizedTest
  @EnumSource
  void borrowersGoOnAtTheNewMaster(Fault fault) {
    Set<String> afterSwitch = ConcurrentHashMap.newKeySet();
    Map<Integer, Integer> turns = new ConcurrentHashMap<>();
    JedisPoolConfig sizes = new JedisPoolConfig();
    sizes.setMaxTotal(OBJECTS);
    sizes.setMaxWait(MAX_WAIT);
    try (Stage stage = Stage.withShortDownAfter(2);
        JedisFailoverPool pool =
            JedisFailoverPool.builder()
                .masterName(LocalMonitors.NAME)
                .clientName("pool")
                .nodes(stage.group().addresses())
                .monitor(stage.monitors().first())
                .poolConfig(sizes)
                .build()) {
      RedisNode old = stage.group().master();
      Workload load =
          Workload.start(
              "push",
              CALLERS,
              (thread, turn) -> {
                boolean switched = !Stage.knows(pool.topology(), old);
                String id = thread + "-" + turn;
                try (Jedis jedis = pool.getResource()) {
                  jedis.rpush("log", id);
                  for (int i = 0; i < ROUND_TRIPS; i++) {
                    jedis.llen("log"); // so that the line is long
                  }
                  if (switched) {
                    afterSwitch.add(id);
                    turns.merge(thread, 1, Integer::sum);
                  }
                }
              });
      RedisNode master;
      try (load) {
        load.awaitMore(CALLERS);
        strike(fault, old, stage);
        master = stage.awaitClientLeft(old);
        load.awaitMore(CALLERS);
        if (fault == Fault.SIGSTOP) {
          old.thaw();
        }
        load.awaitMore(CALLERS * TURNS);
      }
      System.out.printf(
          "Jedis pool, %s: %d calls, longest call %d ms, served after it %s%n",
          fault,
          load.answered(),
          load.longestMillis(),
          turns.values().stream().mapToInt(Integer::intValue).summaryStatistics());
      assertThat(load.failures()).isEmpty();
      assertThat(load.longestMillis()).isLessThan(MAX_WAIT.toMillis());
      assertThat(turns).as("everybody is served again").hasSize(CALLERS);
      assertThat(turns.values()).as("about alike").allMatch(n -> n >= FEWEST_TURNS);
      assertThat(pool.getNumActive()).isZero();
      assertThat(pool.getCurrentHostMaster().getPort()).isEqualTo(master.port());
      List<String> log = pool.withResourceGet(jedis -> jedis.lrange("log", 0, -1));
      assertThat(log).doesNotHaveDuplicates();
      assertThat(afterSwitch).isNotEmpty();
      assertThat(log).as("acknowledged after the switch").containsAll(afterSwitch);
    }
  }

  private static void strike(Fault fault, RedisNode master, Stage stage) {
    switch (fault) {
      case SIGKILL -> master.kill();
      case SIGSTOP -> master.freeze();
      case SWITCHOVER -> stage.client().switchover();
    }
  }
}
