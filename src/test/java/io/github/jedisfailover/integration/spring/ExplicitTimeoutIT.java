package io.github.jedisfailover.integration.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.exceptions.OutcomeUnknownException;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.NeedsRedis7;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.data.redis.autoconfigure.DataRedisAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;

/**
 * An explicit socket timeout ends a {@code PUBLISH} even if it equals the default. A write with a
 * marker outlasts it.
 */
@NeedsRedis7("PEXPIRETIME")
class ExplicitTimeoutIT {
  private static final Duration LIMIT = Duration.ofSeconds(30);

  private final RedisServers servers = RedisServers.open();
  private final RedisNode node = servers.start();

  @AfterEach
  void stop() {
    servers.close();
  }

  @Test
  void onlyTheDefaultTimeoutLetsAPublishOutlastAStall() {
    ApplicationContextRunner plain =
        new ApplicationContextRunner()
            .withConfiguration(
                AutoConfigurations.of(
                    JedisFailoverAutoConfiguration.class, DataRedisAutoConfiguration.class))
            .withPropertyValues(
                "jedis-failover.nodes=" + node.address(), "jedis-failover.call-timeout=60s");
    ApplicationContextRunner timed = plain.withPropertyValues("spring.data.redis.timeout=2s");

    plain.run(
        unset ->
            timed.run(
                boot ->
                    plain.run(
                        changed ->
                            plain.run(
                                publisher ->
                                    stall(
                                        client(unset),
                                        client(boot),
                                        client(changed),
                                        client(publisher))))));
  }

  /** Two calls of one client could share a connection, and then count as one blocked client. */
  private void stall(
      RedisFailoverClient unset,
      RedisFailoverClient boot,
      RedisFailoverClient changed,
      RedisFailoverClient publisher) {
    changed.settings().socketTimeout(Duration.ofSeconds(2));
    List.of(unset, publisher)
        .forEach(client -> client.settings().change("connectionTimeout", "5s"));
    // Create the marker keys, so that the pause holds the writes themselves.
    List.of(unset, boot, changed, publisher).forEach(client -> client.set("first", "write"));
    node.command("CLIENT", "PAUSE", "60000", "WRITE");

    Future<Long> waiting = publish(publisher);
    List<Future<Long>> writes =
        List.of(
            start(() -> unset.incr("unset")),
            start(() -> boot.incr("boot")),
            start(() -> changed.incr("changed")));
    await().until(() -> "4".equals(node.info("clients").get("blocked_clients")));
    List<Future<Long>> limited = List.of(publish(boot), publish(changed));
    assertThat(limited)
        .allSatisfy(
            message ->
                assertThat(message)
                    .failsWithin(LIMIT)
                    .withThrowableThat()
                    .withCauseInstanceOf(OutcomeUnknownException.class));
    node.command("CLIENT", "UNPAUSE");

    assertThat(waiting).succeedsWithin(LIMIT).isEqualTo(0L);
    assertThat(writes).allSatisfy(write -> assertThat(write).succeedsWithin(LIMIT).isEqualTo(1L));
    assertThat(node.command("MGET", "unset", "boot", "changed")).isEqualTo(List.of("1", "1", "1"));
  }

  private static Future<Long> publish(RedisFailoverClient client) {
    return start(() -> client.publish("news", "text"));
  }

  private static Future<Long> start(Callable<Long> call) {
    FutureTask<Long> task = new FutureTask<>(call);
    new Thread(task).start();
    return task;
  }

  private static RedisFailoverClient client(ApplicationContext context) {
    return context.getBean(RedisFailoverClient.class);
  }
}
