package io.github.jedisfailover.acceptance.election;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.ElectionStage;
import io.github.jedisfailover.acceptance.fixture.Stage;
import io.github.jedisfailover.internal.monitor.election.register.MasterHistory;
import io.github.jedisfailover.internal.monitor.election.register.Register;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testsupport.LogLines;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;

/** {@code downAfter} never expires in these tests, so only {@code hungAfter} can replace a node. */
class HungAfterIT {
  private static final Map<String, String> SETTINGS = Map.of("downAfter", "10m", "hungAfter", "6s");
  private static final Duration LONGER_THAN_HUNG_AFTER = Duration.ofSeconds(9);
  private static final String CAUSE = "is hung (it has not replied for hungAfter";

  private final ElectionStage stage = new ElectionStage(2);
  private final RedisNode master = stage.group().master();
  private RedisFailoverClient leader;

  @BeforeEach
  void start() {
    leader = stage.client(SETTINGS);
    stage.awaitHealthy(leader);
    leader.set("before", "kept");
    stage.group().awaitReplicated();
  }

  @AfterEach
  void close() {
    stage.close();
  }

  @Test
  void aHungMasterIsReplacedAndItsSuccessorKeepsItsPatienceUnderANewLeader() {
    RedisFailoverClient follower = stage.client(SETTINGS);
    stage.awaitHealthy(leader, follower);
    List<RedisNode> replicas = stage.group().replicas();
    try (LogLines log = LogLines.from(Level.WARN)) {
      master.freeze();
      await().until(() -> !log.with(master.address() + " " + CAUSE).isEmpty());
    }
    await().until(() -> replicas.stream().anyMatch(r -> Stage.knows(follower.topology(), r)));
    RedisNode successor =
        replicas.stream().filter(r -> Stage.knows(follower.topology(), r)).findAny().orElseThrow();
    assertThat(follower.getDel("before")).isEqualTo("kept");
    Register register = Register.parse(ElectionStage.setting(successor));
    assertThat(MasterHistory.of(List.of(register), register.record()).changes())
        .singleElement()
        .satisfies(change -> assertThat(change.cause()).contains(CAUSE));

    master.thaw();
    await().until(() -> master.isInSyncWith(successor.address()));
    leader.close();
    stage.awaitHealthy(follower);
    successor.freeze();

    assertNoPromotionBeside(successor);
  }

  @Test
  void aMasterThatRepliesBusyIsKept() {
    master.command("CONFIG", "SET", "lua-time-limit", "100");
    try (Jedis jedis = new Jedis(master.address().host(), master.port(), 0)) {
      CompletableFuture<?> script =
          CompletableFuture.runAsync(
              () -> jedis.eval("while true do end"), task -> new Thread(task).start());

      assertNoPromotionBeside(master);

      assertThat(master.command("SCRIPT", "KILL")).isEqualTo("OK");
      await().until(script::isDone);
    }
  }

  private void assertNoPromotionBeside(RedisNode kept) {
    List<RedisNode> others = stage.group().nodes().stream().filter(n -> n != kept).toList();
    await()
        .pollInterval(Duration.ofMillis(250))
        .during(LONGER_THAN_HUNG_AFTER)
        .until(() -> others.stream().allMatch(node -> node.isInSyncWith(kept.address())));
  }
}
