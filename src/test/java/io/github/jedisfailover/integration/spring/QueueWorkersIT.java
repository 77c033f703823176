package io.github.jedisfailover.integration.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.HandFedSource;
import io.github.jedisfailover.exceptions.OutcomeUnknownException;
import io.github.jedisfailover.internal.base.settings.SettingUri;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.LogLines;
import io.github.jedisfailover.testsupport.Waits;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.data.redis.connection.RedisListCommands.Direction;
import org.springframework.data.redis.core.StringRedisTemplate;

/** Blocking pops with {@code compatibility: lettuce}. */
class QueueWorkersIT {
  private static final Duration LONG = Duration.ofMinutes(10);

  private final RedisServers servers = RedisServers.open();
  private final RedisGroup group = servers.group(1);
  private final RedisNode master = group.master();
  private final RedisNode replica = group.replicas().get(0);
  private final HandFedSource source = new HandFedSource();
  private RedisFailoverClient client;

  @AfterEach
  void stop() {
    servers.close();
    client.close();
  }

  private StringRedisTemplate template(Compatibility compatibility, String settings) {
    source.say(master, replica);
    client =
        RedisFailoverClient.builder()
            .settings(SettingUri.parse("redis+failover://" + master.address() + "?" + settings))
            .source(source)
            .callTimeout(Waits.DEFAULT)
            .build();
    FailoverConnectionFactory factory = new FailoverConnectionFactory(client);
    factory.setCompatibility(compatibility);
    return new StringRedisTemplate(factory);
  }

  private static CompletableFuture<Object> worker(Supplier<Object> pop) {
    return CompletableFuture.supplyAsync(pop, task -> new Thread(task).start());
  }

  private static void awaitBlocked(RedisNode node, int workers) {
    await()
        .until(() -> Integer.toString(workers).equals(node.info("clients").get("blocked_clients")));
  }

  private void closeConnections() {
    master.command("CLIENT", "KILL", "TYPE", "normal");
  }

  @Test
  void workersContinueAfterAClosedConnectionAndACrash() {
    StringRedisTemplate redis = template(Compatibility.LETTUCE, "");
    try (LogLines log = LogLines.from(Level.WARN)) {
      List<CompletableFuture<Object>> workers =
          List.of(
              worker(() -> redis.opsForList().rightPop("jobs", LONG)),
              worker(() -> redis.opsForList().rightPopAndLeftPush("jobs", "taken", LONG)),
              worker(
                  () ->
                      redis
                          .opsForList()
                          .move("jobs", Direction.LEFT, "taken", Direction.LEFT, LONG)),
              worker(() -> redis.opsForZSet().popMin("timers", LONG).getValue()));
      awaitBlocked(master, 4);
      closeConnections();
      awaitBlocked(master, 4);

      master.kill();
      replica.promote();
      source.say(replica);
      awaitBlocked(replica, 4);
      replica.command("RPUSH", "jobs", "job", "job", "job");
      replica.command("ZADD", "timers", "1", "job");

      assertThat(workers)
          .allSatisfy(worker -> assertThat(worker).succeedsWithin(Waits.DEFAULT).isEqualTo("job"));
      assertThat(log.with("An element may have been lost")).hasSize(4);
    }
  }

  @ParameterizedTest
  @CsvSource({"JEDIS, ''", "LETTUCE, retry.repeats=read", "LETTUCE, retry.repeats=lastWriteWins"})
  void otherSettingsStillThrow(Compatibility compatibility, String settings) {
    StringRedisTemplate redis = template(compatibility, settings);
    CompletableFuture<Object> worker = worker(() -> redis.opsForList().rightPop("jobs", LONG));
    awaitBlocked(master, 1);

    closeConnections();

    assertUnknown(worker);
  }

  @Test
  void aTimeoutAtTheSameMasterThrows() {
    StringRedisTemplate redis = template(Compatibility.LETTUCE, "blockingSocketTimeout=200ms");

    assertUnknown(worker(() -> redis.opsForList().rightPop("jobs", LONG)));
  }

  private static void assertUnknown(CompletableFuture<Object> worker) {
    assertThat(worker)
        .failsWithin(Waits.DEFAULT)
        .withThrowableThat()
        .havingCause()
        .withCauseInstanceOf(OutcomeUnknownException.class);
  }
}
