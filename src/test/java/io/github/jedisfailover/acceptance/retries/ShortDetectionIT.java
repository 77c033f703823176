package io.github.jedisfailover.acceptance.retries;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.Callers;
import io.github.jedisfailover.acceptance.fixture.ElectionStage;
import io.github.jedisfailover.acceptance.fixture.Workload;
import io.github.jedisfailover.exceptions.OutcomeUnknownException;
import io.github.jedisfailover.testing.LocalMonitors;
import io.github.jedisfailover.testing.Readiness;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testsupport.NeedsRedis7;
import io.github.jedisfailover.testsupport.RealSentinels;
import io.github.jedisfailover.testsupport.Waits;
import io.github.jedisfailover.topology.NodeAddress;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import redis.clients.jedis.Jedis;

/** A script that may loop meets monitors that replace a silent master in less than 6 s. */
@NeedsRedis7("PEXPIRETIME")
class ShortDetectionIT {
  /** This time is below 6 s too, and leaves a busy machine enough time for a harmless script. */
  private static final Duration RELAXED = Duration.ofSeconds(5);

  private static final String ENDLESS = "redis.call('INCR', 'n') while true do end";
  private static final String HARMLESS = "for i = 1, 1 do redis.call('INCR', 'n') end";

  private static final String EIGHT_SECONDS =
      "redis.call('INCR', 'other') local function now() local t = redis.call('TIME') return t[1] + t[2] / 1e6 end"
          + " local stop = now() + 8 while now() < stop do end";

  private final ElectionStage stage = new ElectionStage(2);
  private final RedisGroup group = stage.group();
  private final RedisNode master = group.master();
  private final List<RedisNode> replicas = group.replicas();
  private final Callers callers = new Callers();
  private final Deque<Runnable> closers = new ArrayDeque<>();
  private Duration downAfter = Duration.ofSeconds(1);

  enum Mode {
    LEADER,
    /** The client has the default {@code downAfter}, and only the leader has the short one. */
    FOLLOWER,
    FOLLOWER_THAT_MAY_NOT_LEAD,
    EMBEDDED_VOTER,
    REMOTE_VOTERS,
    SENTINELS,
    /** The Sentinels get the short time after the client has started. */
    RECONFIGURED_SENTINELS
  }

  @AfterEach
  void close() {
    group.nodes().forEach(RedisNode::kill);
    callers.close();
    closers.forEach(Runnable::run);
    stage.close();
  }

  @ParameterizedTest
  @EnumSource
  void anEndlessScriptHangsOnlyOneNode(Mode mode) {
    RedisFailoverClient client = start(mode);
    // A master that replies BUSY also replicates the marker, which prevents the retry.
    master.command("CONFIG", "SET", "busy-reply-threshold", "600000");
    replicas.forEach(node -> node.command("CONFIG", "SET", "busy-reply-threshold", "100"));

    Throwable failure = catchThrowable(() -> client.eval(ENDLESS));

    assertThat(replicas)
        .as("the other nodes")
        .noneMatch(node -> node.output().contains("Slow script detected"));
    assertThat(failure)
        .isInstanceOf(OutcomeUnknownException.class)
        .hasMessageContaining("its script may have hung the master");
    assertThat(client.incr("n")).isOne();
  }

  /** The monitors count from the start of the stall, so the script itself waits less than 6 s. */
  @ParameterizedTest
  @EnumSource(names = {"LEADER", "SENTINELS"})
  void anEndlessScriptThatIsSentDuringAStallReachesNoSecondNode(Mode mode) {
    downAfter = Duration.ofSeconds(9);
    RedisFailoverClient client = start(mode);
    replicas.forEach(node -> node.command("CONFIG", "SET", "busy-reply-threshold", "100"));
    // The client would first check a connection that is idle for most of its life.
    await()
        .during(Duration.ofSeconds(8))
        .until(() -> client.eval("return redis.call('INCR', 'other')") != null);
    group.awaitReplicated();
    master.freeze();
    await()
        .during(Duration.ofSeconds(5))
        .until(() -> replicas.stream().allMatch(node -> "slave".equals(node.role())));

    Throwable failure = catchThrowable(() -> client.eval(ENDLESS));

    assertThat(replicas).noneMatch(node -> node.output().contains("Slow script detected"));
    assertThat(failure)
        .isInstanceOf(OutcomeUnknownException.class)
        .hasMessageContaining("its script may have hung the master");
  }

  /** The Sentinels count through BUSY replies, and can miss the gap between two scripts. */
  @Test
  void anEndlessScriptDirectlyAfterASlowOneReachesNoSecondNode() {
    downAfter = Duration.ofSeconds(10);
    RedisFailoverClient client = start(Mode.SENTINELS);
    replicas.forEach(node -> node.command("CONFIG", "SET", "busy-reply-threshold", "100"));
    client.eval(EIGHT_SECONDS);

    Throwable failure = catchThrowable(() -> client.eval(ENDLESS));

    assertThat(replicas).noneMatch(node -> node.output().contains("Slow script detected"));
    assertThat(failure).isInstanceOf(OutcomeUnknownException.class);
  }

  @ParameterizedTest
  @EnumSource(names = {"LEADER", "EMBEDDED_VOTER", "REMOTE_VOTERS", "SENTINELS"})
  void aHarmlessLoopIsRetriedAfterACrash(Mode mode) throws Exception {
    downAfter = RELAXED;
    RedisFailoverClient client = start(mode);
    master.command("CLIENT", "PAUSE", "600000", "WRITE");
    Future<?> call = callers.submit(() -> client.eval(HARMLESS));
    await()
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(5))
        .until(() -> master.command("CLIENT", "LIST").toString().contains(" cmd=eval "));

    master.kill();

    Waits.resultOf(call);
    assertThat(client.incr("n")).isEqualTo(2);
  }

  @ParameterizedTest
  @EnumSource(names = {"LEADER", "EMBEDDED_VOTER", "REMOTE_VOTERS"})
  void noHarmlessLoopFailsInASwitchover(Mode mode) {
    downAfter = RELAXED;
    RedisFailoverClient client = start(mode);
    AtomicLong calls = new AtomicLong();
    try (Workload load =
        Workload.start(
            "loops",
            4,
            (thread, turn) -> {
              client.eval(HARMLESS);
              calls.incrementAndGet();
            })) {
      await().until(() -> calls.get() > 100);
      client.switchover();
      long before = calls.get();
      await().until(() -> calls.get() > before + 100);

      assertThat(load.failures()).isEmpty();
    }
  }

  /** Returns a client whose marker key is on all nodes. */
  private RedisFailoverClient start(Mode mode) {
    RedisFailoverClient client =
        switch (mode) {
          case LEADER -> leader();
          case FOLLOWER -> follower(Map.of());
          case FOLLOWER_THAT_MAY_NOT_LEAD -> follower(Map.of("mayLead", false));
          case EMBEDDED_VOTER -> build(builder().monitor(voters().first()));
          case REMOTE_VOTERS -> build(builder().monitor(voters().observer()));
          case SENTINELS -> clientOf(sentinels(downAfter));
          case RECONFIGURED_SENTINELS -> reconfigured(sentinels(Duration.ofSeconds(10)));
        };
    client.eval("return redis.call('INCR', 'other')");
    group.awaitReplicated();
    return client;
  }

  private RedisFailoverClient.Builder builder() {
    return RedisFailoverClient.builder().nodes(group.addresses()).startTimeout(Waits.DEFAULT);
  }

  private RedisFailoverClient build(RedisFailoverClient.Builder builder) {
    RedisFailoverClient client = builder.build();
    closers.push(client::close);
    return client;
  }

  private RedisFailoverClient leader() {
    RedisFailoverClient leader = build(builder().settings(Map.of("downAfter", downAfter)));
    stage.awaitHealthy(leader);
    return leader;
  }

  private RedisFailoverClient follower(Map<String, ?> settings) {
    RedisFailoverClient leader = leader();
    RedisFailoverClient follower = build(builder().settings(settings));
    stage.awaitHealthy(leader, follower);
    return follower;
  }

  private LocalMonitors voters() {
    LocalMonitors voters = LocalMonitors.start(stage.servers(), group, downAfter);
    closers.push(voters::close);
    Readiness.await(group, voters);
    return voters;
  }

  private List<NodeAddress> sentinels(Duration downAfter) {
    RealSentinels sentinels = RealSentinels.start(stage.servers(), group, "", downAfter);
    closers.push(sentinels::close);
    return sentinels.addresses();
  }

  private RedisFailoverClient clientOf(List<NodeAddress> sentinels) {
    return build(builder().sentinels(sentinels.toArray(NodeAddress[]::new)));
  }

  private RedisFailoverClient reconfigured(List<NodeAddress> sentinels) {
    RedisFailoverClient client = clientOf(sentinels);
    for (NodeAddress address : sentinels) {
      try (Jedis sentinel = new Jedis(address.host(), address.port())) {
        sentinel.sentinelSet(
            LocalMonitors.NAME, Map.of("down-after-milliseconds", "" + downAfter.toMillis()));
      }
    }
    return client;
  }
}
