package io.github.jedisfailover.acceptance.pools;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.FailoverPipeline;
import io.github.jedisfailover.FailoverView;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.FaultStage;
import io.github.jedisfailover.config.Durability;
import io.github.jedisfailover.exceptions.MasterUnavailableException;
import io.github.jedisfailover.exceptions.NotAppliedException;
import io.github.jedisfailover.testsupport.SlowLink;
import io.github.jedisfailover.testsupport.TcpServer;
import io.github.jedisfailover.testsupport.Waits;
import io.github.jedisfailover.topology.NodeView;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.DefaultRedisCredentials;
import redis.clients.jedis.RedisCredentials;
import redis.clients.jedis.Response;
import redis.clients.jedis.exceptions.JedisConnectionException;

/** Connecting or transferring takes long, although the server is healthy. */
class SlowConnectionsIT {
  private final FaultStage stage = new FaultStage();

  @AfterEach
  void close() {
    stage.close();
  }

  @ParameterizedTest
  @CsvSource({"true, true", "true, false", "false, true", "false, false"})
  void aDurableWriteIsNotSentIfItsLeaseOrDeadlineEndsWhileItConnects(
      boolean lease, boolean pipelined) {
    stage.source.leaseNanos = Waits.NEVER_EXPIRES.toNanos();
    AtomicBoolean armed = new AtomicBoolean();
    Supplier<RedisCredentials> login =
        () -> {
          if (armed.get()) {
            if (lease) {
              stage.source.leaseNanos = 0;
            } else {
              long start = System.nanoTime();
              await().until(() -> System.nanoTime() - start > 600_000_000);
            }
          }
          return new DefaultRedisCredentials("default", "any");
        };
    try (RedisFailoverClient redis =
        stage.client(
            b ->
                b.clientConfig(
                    DefaultJedisClientConfig.builder().credentialsProvider(login).build()))) {
      FailoverView fenced = redis.durable(Durability.FENCED).within(Duration.ofMillis(500));
      FailoverPipeline pipeline = fenced.pipelined();
      pipeline.incr("orders");
      armed.set(true);

      assertThatThrownBy(pipelined ? pipeline::sync : () -> fenced.incr("orders"))
          .isInstanceOfAny(MasterUnavailableException.class, NotAppliedException.class);
      assertThat(stage.master.calls("incr")).isZero();
    }
  }

  @Test
  void callsWhoseDeadlineIsShorterThanAHandshakeGetAConnection() {
    try (SlowLink link = SlowLink.to(stage.master, Duration.ofMillis(200))) {
      stage.source.say(List.of(NodeView.master(link.address())));
      try (RedisFailoverClient redis = stage.client(b -> b.settings(Map.of("database", 1)))) {
        await()
            .ignoreExceptionsInstanceOf(JedisConnectionException.class)
            .until(() -> !redis.within(Duration.ofMillis(300)).exists("cart"));
      }
    }
  }

  @Test
  @Tag("alone") // A stall of half a second ends the transfer.
  void aSwitchoverLetsAPipelineReadItsReplies() throws Exception {
    stage.master.command("SET", "large", "x".repeat(100_000));
    try (TcpServer proxy = new TcpServer(this::throttle)) {
      stage.source.say(
          List.of(NodeView.master(proxy.address()), NodeView.replica(stage.one.address())));
      try (RedisFailoverClient redis = stage.client()) {
        FailoverPipeline pipeline = redis.pipelined();
        pipeline.getDel("large");
        Response<Long> orders = pipeline.incr("orders");
        Future<Throwable> sync = stage.callers.submit(() -> catchThrowable(pipeline::sync));
        await().until(() -> stage.master.calls("incr") == 1);
        stage.syncReplicas();

        stage.one.promote();
        stage.master.replicaOf(stage.one);
        stage.source.say(
            List.of(NodeView.master(stage.one.address()), NodeView.replica(proxy.address())));

        assertThat(sync.get()).isNull();
        assertThat(orders.get()).isOne();
      }
    }
  }

  /** Passes the master's replies on at 50 kB/s. */
  private void throttle(Socket client) throws IOException {
    try (Socket node = new Socket(stage.master.address().host(), stage.master.address().port());
        InputStream replies = node.getInputStream()) {
      stage.callers.submit(() -> client.getInputStream().transferTo(node.getOutputStream()));
      byte[] chunk = new byte[1_000];

      for (int size = replies.read(chunk); size > 0; size = replies.read(chunk)) {
        client.getOutputStream().write(chunk, 0, size);
        LockSupport.parkNanos(20_000_000);
      }
    }
  }
}
