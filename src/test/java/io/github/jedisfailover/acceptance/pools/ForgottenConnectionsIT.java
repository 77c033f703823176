package io.github.jedisfailover.acceptance.pools;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.JedisFailoverPool;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.FaultStage;
import io.github.jedisfailover.exceptions.MasterUnavailableException;
import io.github.jedisfailover.exceptions.OutcomeUnknownException;
import io.github.jedisfailover.internal.base.runtime.DaemonThreads;
import io.github.jedisfailover.testsupport.SharedCounts;
import io.github.jedisfailover.testsupport.TcpServer;
import io.github.jedisfailover.testsupport.Waits;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import redis.clients.jedis.AbstractTransaction;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.exceptions.JedisException;

/** A firewall drops the requests on the open connections to the master, and new ones work. */
@Tag("client")
class ForgottenConnectionsIT {
  private static final String LARGE = "x".repeat(10_000); // It is never multiplexed.

  private static final String OFFSET_QUERY = "*2\r\n$4\r\nINFO\r\n$11\r\nreplication\r\n";

  /** Unless it is set explicitly, a write may outlast this timeout. */
  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  /** A write with a marker waits for its reply until the call timeout. */
  private static final Map<String, String> ONE_ATTEMPT =
      Map.of("retry.maxAttempts", "1", "callTimeout", "5s");

  private final FaultStage stage = new FaultStage();
  private final AtomicInteger table = new AtomicInteger();
  private final AtomicInteger dropped = new AtomicInteger();
  private final TcpServer firewall = new TcpServer(this::relay);
  private final JedisClientConfig connections =
      DefaultJedisClientConfig.builder()
          .hostAndPortMapper(node -> HostAndPort.from(firewall.address().toString()))
          .build();

  private volatile int delayMillis;

  @AfterEach
  void close() {
    firewall.close();
    stage.close();
  }

  private void relay(Socket client) throws IOException {
    int known = table.get();
    try (Socket server = firewall.connect(stage.master.address());
        InputStream requests = client.getInputStream()) {
      firewall.start(() -> server.getInputStream().transferTo(client.getOutputStream()));
      byte[] buffer = new byte[4096];
      for (int count = requests.read(buffer); count > 0; count = requests.read(buffer)) {
        if (known == table.get()) {
          DaemonThreads.pause(delayMillis); // This is the injected latency.
          server.getOutputStream().write(buffer, 0, count);
        } else if (isOfThePool(new String(buffer, 0, count, StandardCharsets.US_ASCII))) {
          dropped.incrementAndGet();
        }
      }
    }
  }

  /**
   * The periodic {@code INFO memory} and the queries of the nodes' offsets use other connections.
   */
  private static boolean isOfThePool(String request) {
    return !request.contains("memory") && !request.replace(OFFSET_QUERY, "").isEmpty();
  }

  /** The pool checks connections that became idle in its first second. */
  private void warmUpTrusted(Runnable warmUp) {
    warmUp.run();
    await()
        .untilAsserted(
            () ->
                assertThat(stage.master.command("CLIENT", "LIST").toString())
                    .containsPattern(" age=(?![01] ).* cmd=NULL "));
    warmUp.run();
  }

  private static void warmUp(JedisFailoverPool pool) {
    List<Jedis> held = Stream.generate(pool::getResource).limit(4).toList();
    held.forEach(jedis -> jedis.watch("warm-up"));
    held.forEach(Jedis::close);
  }

  private RedisFailoverClient client() {
    return stage.client(
        b -> b.clientConfig(connections).socketTimeout(TIMEOUT).callTimeout(Waits.DEFAULT));
  }

  @ParameterizedTest
  @EnumSource
  void onlyOneCallFails(CallKind kind) {
    // With one attempt, each dead connection that a call is sent on shows as a failure.
    try (CallKind.Client client = kind.open(stage, connections, ONE_ATTEMPT)) {
      warmUpTrusted(client.warmUp());
      table.incrementAndGet();

      assertThatThrownBy(client.call()::getAsLong).isInstanceOf(JedisException.class);

      assertThat(client.call().getAsLong()).isOne();
      client.warmUp().run();
      assertThat(dropped).as("the call and one PING").hasValue(2);
    }
  }

  @Test
  void aTimeoutOnAPooledConnectionProtectsTheSharedOne() {
    SharedCounts counts = new SharedCounts();
    try (RedisFailoverClient redis =
        stage.client(b -> b.clientConfig(connections).socketTimeout(TIMEOUT).metrics(counts))) {
      warmUpTrusted(() -> counts.repeatUntilShared(() -> redis.incr("other")));
      FaultStage.warmUp(redis, 4);
      table.incrementAndGet();

      assertThatThrownBy(() -> redis.publish("news", LARGE))
          .isInstanceOf(OutcomeUnknownException.class);

      assertThat(redis.incr("n")).isOne();
      counts.repeatUntilShared(() -> redis.incr("other"));
    }
  }

  @Test
  void aBorrowersOwnTimeoutCountsToo() {
    try (JedisFailoverPool pool = stage.pool(b -> b.clientConfig(connections))) {
      warmUpTrusted(() -> warmUp(pool));
      table.incrementAndGet();

      try (Jedis impatient = pool.getResource()) {
        impatient.getConnection().setSoTimeout(100);
        assertThatThrownBy(() -> impatient.incr("n")).isInstanceOf(JedisException.class);
      }

      try (Jedis next = pool.getResource()) {
        assertThat(next.incr("n")).isOne();
      }
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"COMMAND", "TRANSACTION", "POOL_OBJECT"})
  void aSlowServerLosesOneConnectionPerTimeout(CallKind kind) {
    try (CallKind.Client client = kind.open(stage, connections, ONE_ATTEMPT)) {
      warmUpTrusted(client.warmUp());
      List<String> before = FaultStage.warmConnections(stage.master);

      stage.master.freeze();
      assertThatThrownBy(client.call()::getAsLong).isInstanceOf(JedisException.class);
      assertThatThrownBy(client.call()::getAsLong).isInstanceOf(MasterUnavailableException.class);
      stage.master.thaw();

      client.warmUp().run();
      assertThat(FaultStage.warmConnections(stage.master).stream().filter(before::contains))
          .hasSize(2);
    }
  }

  @Test
  void aFullServerKeepsItsSlowConnections() {
    try (RedisFailoverClient redis = client()) {
      warmUpTrusted(() -> FaultStage.warmUp(redis, 4));
      stage.master.command("CLIENT", "PAUSE", "600000", "WRITE");
      assertThatThrownBy(() -> redis.publish("news", LARGE))
          .isInstanceOf(OutcomeUnknownException.class);
      stage.master.command("CLIENT", "UNPAUSE");
      stage.master.command("CONFIG", "SET", "maxclients", "1");
      delayMillis = 300;

      try (AbstractTransaction first = redis.transaction(false)) {
        assertThat(redis.incr("other")).isOne();
        assertThat(first.get("other").get()).isEqualTo("1");
      }
    }
  }

  @Test
  void aShortenedTimeoutCausesNoCheck() {
    try (RedisFailoverClient redis = client()) {
      warmUpTrusted(() -> FaultStage.warmUp(redis, 4));
      stage.master.command("CLIENT", "PAUSE", "600000", "WRITE");
      assertThatThrownBy(() -> redis.within(Duration.ofMillis(300)).incr("n"))
          .isInstanceOf(JedisException.class);
      stage.master.command("CLIENT", "UNPAUSE");
      long pings = stage.master.calls("ping");

      FaultStage.warmUp(redis, 3);

      assertThat(stage.master.calls("ping")).isEqualTo(pings);
    }
  }
}
