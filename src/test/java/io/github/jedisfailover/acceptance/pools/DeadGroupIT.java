package io.github.jedisfailover.acceptance.pools;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.JedisFailoverPool;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.Callers;
import io.github.jedisfailover.acceptance.fixture.Stage;
import io.github.jedisfailover.acceptance.fixture.Workload;
import io.github.jedisfailover.exceptions.MasterUnavailableException;
import io.github.jedisfailover.testing.LocalMonitors;
import io.github.jedisfailover.testing.Readiness;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.Waits;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisPool;

/** A check that only borrows an object, or calls {@code isConnected()}, notices an outage. */
@SuppressWarnings("deprecation") // Jedis 8 has deprecated JedisPool.
class DeadGroupIT {
  @AutoClose private final RedisServers servers = RedisServers.open();
  @AutoClose private final Callers callers = new Callers();

  enum Mode {
    ELECTION,
    ONE_SERVER,
    STATIC_NODES,
    VOTERS
  }

  private RedisFailoverClient.Builder builder(RedisGroup group) {
    return RedisFailoverClient.builder()
        .nodes(group.addresses())
        .callTimeout(Waits.NEVER_EXPIRES)
        .startTimeout(Waits.DEFAULT);
  }

  @ParameterizedTest
  @EnumSource
  void aBorrowWaitsLikeACallWhileNoNodeAnswers(Mode mode) throws Exception {
    RedisGroup group = servers.group(mode == Mode.ONE_SERVER ? 0 : 2);
    RedisFailoverClient.Builder builder = builder(group);
    try (LocalMonitors voters =
        mode == Mode.VOTERS ? LocalMonitors.start(servers, group, Stage.DOWN_AFTER) : null) {
      if (voters != null) {
        builder.masterName(LocalMonitors.NAME).monitor(voters.observer());
      } else if (mode == Mode.STATIC_NODES) {
        builder.settings(Map.of("staticNodes", "true"));
      }
      try (RedisFailoverClient client = builder.build()) {
        assertOutageIsNoticed(client, group);
      }
    }
  }

  private void assertOutageIsNoticed(RedisFailoverClient client, RedisGroup group)
      throws Exception {
    JedisPool pool = client.asPool();
    JedisPool impatient = client.within(Duration.ofMillis(100)).asPool();
    try (Jedis early = pool.getResource()) {
      assertThat(early.isConnected()).isTrue();

      group.nodes().forEach(RedisNode::kill);

      await().until(() -> !early.isConnected());
      assertThatThrownBy(impatient::getResource).isInstanceOf(MasterUnavailableException.class);
      Future<Jedis> waiting = callers.submit(pool::getResource);
      callers.stayBlocked(waiting);
      group.nodes().forEach(RedisNode::start);
      Waits.resultOf(waiting).close();
      await().until(early::isConnected);
    }
  }

  @Test
  void aLimitedPoolNoticesItToo() {
    RedisNode server = servers.start();
    try (JedisFailoverPool pool =
            JedisFailoverPool.builder()
                .nodes(server.address())
                .callTimeout(Duration.ofSeconds(1))
                .startTimeout(Waits.DEFAULT)
                .build();
        Jedis early = pool.getResource()) {
      server.kill();

      await().until(() -> !early.isConnected());
      assertThatThrownBy(pool::getResource).isInstanceOf(MasterUnavailableException.class);
    }
  }

  @Test
  void aFailoverMakesNoBorrowFail() {
    RedisGroup group = servers.group(2);
    try (RedisFailoverClient client = builder(group).build()) {
      Readiness.await(group, client);
      JedisPool pool = client.failingFast().asPool();
      RedisNode old = group.master();
      Workload.Call check =
          (thread, turn) -> {
            try (Jedis jedis = pool.getResource()) {
              assertThat(jedis.isConnected()).isTrue();
            }
          };
      try (Workload load = Workload.start("checks", 1, check)) {
        old.kill();
        RedisNode next = group.awaitMasterOtherThan(old);
        await().until(() -> Stage.knows(client.topology(), next));
        load.awaitMore(10);

        assertThat(load.failures()).isEmpty();
      }
    }
  }
}
