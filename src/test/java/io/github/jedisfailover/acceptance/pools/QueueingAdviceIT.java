package io.github.jedisfailover.acceptance.pools;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.LogLines;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Checks which clients are advised to change their settings. They run together, because the advice
 * takes ten seconds.
 */
@Tag("alone") // Its load would disturb other tests.
@Tag("client")
class QueueingAdviceIT {
  private static final String ADVICE = "calls keep queueing";
  private static final int CALLERS = 8;

  private final RedisServers servers = RedisServers.open();
  private final List<RedisFailoverClient> clients = new ArrayList<>();
  private final List<Crowd> crowds = new ArrayList<>();

  @AfterEach
  void close() {
    clients.forEach(RedisFailoverClient::close);
    crowds.forEach(Crowd::close);
    servers.close();
  }

  private RedisFailoverClient client(String name, RedisNode node, int poolSize, String shared) {
    RedisFailoverClient client =
        RedisFailoverClient.builder()
            .uri("redis+failover://localhost:" + node.port() + "?startTimeout=60s")
            .settings(
                Map.of(
                    "clientName",
                    name,
                    "pool.maxTotal",
                    poolSize,
                    "pool.maxIdle",
                    poolSize,
                    "sharedWriteLimit",
                    poolSize,
                    "sharedConnections",
                    shared))
            .build();
    clients.add(client);
    return client;
  }

  private void load(RedisFailoverClient client, int callers, Consumer<RedisFailoverClient> call) {
    crowds.add(Crowd.start(callers, Crowd.platform(), () -> call.accept(client)));
  }

  private void write(RedisFailoverClient client) {
    load(client, CALLERS, redis -> redis.set("key", "value"));
  }

  @Test
  void onlyClientsThatTheirPoolSizeLimitsAreAdvisedOnce() {
    RedisNode healthy = servers.start("--hz", "100");
    RedisNode frozen = servers.start();
    RedisNode refusing = servers.start();
    try (LogLines log = LogLines.from(Level.WARN)) {
      RedisFailoverClient pooled = client("pooled", healthy, 1, "off");
      RedisFailoverClient shared = client("shared", healthy, 1, "all");
      write(client("frozen", frozen, 1, "off"));
      frozen.freeze();
      write(client("refused", refusing, 1, "off"));
      refusing.command("CONFIG", "SET", "maxmemory", "1");
      load(client("polling", healthy, 1, "off"), CALLERS, redis -> redis.blpop(0.01, "jobs"));
      RedisFailoverClient held = client("held", healthy, 2, "off");
      load(held, 1, redis -> redis.blpop(0, "jobs"));
      write(held);
      load(client("sufficient", healthy, 1, "off"), 1, redis -> redis.set("key", "value"));

      write(pooled);
      await().until(() -> !log.with("[pooled-master] " + ADVICE).isEmpty());
      write(shared);
      await().until(() -> !log.with("[shared-master] " + ADVICE).isEmpty());

      assertThat(log.with(ADVICE)).hasSize(2);
      assertThat(log.with("[pooled-master] " + ADVICE).get(0))
          .contains("pool.maxTotal is 1. Raise it and pool.maxIdle");
      assertThat(log.with("[shared-master] " + ADVICE).get(0))
          .contains("sharedWriteLimit is 1. Raise it to the number");
    }
  }
}
