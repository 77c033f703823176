package io.github.jedisfailover.acceptance.startup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.github.jedisfailover.FailoverBuilder;
import io.github.jedisfailover.JedisFailoverPool;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.config.ElectionMode;
import io.github.jedisfailover.config.MonitorConfig;
import io.github.jedisfailover.exceptions.MasterUnavailableException;
import io.github.jedisfailover.testing.LocalMonitors;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.RealSentinel;
import io.github.jedisfailover.testsupport.RealSentinels;
import io.github.jedisfailover.testsupport.StaticInitializer;
import io.github.jedisfailover.testsupport.Waits;
import io.github.jedisfailover.topology.NodeAddress;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.net.ssl.SSLParameters;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.DefaultRedisCredentials;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.RedisCredentials;
import redis.clients.jedis.SslOptions;

/** The thread that builds and uses a client holds something that the client's callbacks need. */
class BlockedCallbacksIT {
  /** The servers announce other addresses, which the mapper gets only during the start. */
  private static final String ALIAS = "localhost";

  private final RedisServers servers = RedisServers.open();

  /** Runs a body that gets an action, which blocks all other threads until the body ends. */
  enum Holder {
    INITIALIZER(StaticInitializer::run),
    MONITOR(
        body -> {
          StringBuffer lock = new StringBuffer();
          synchronized (lock) {
            body.accept(lock::trimToSize);
          }
        }),
    LOCK(
        body -> {
          ReentrantLock lock = new ReentrantLock();
          lock.lock();
          try {
            body.accept(
                () -> {
                  lock.lock();
                  lock.unlock();
                });
          } finally {
            lock.unlock();
          }
        });

    private final Consumer<Consumer<Runnable>> runner;

    Holder(Consumer<Consumer<Runnable>> runner) {
      this.runner = runner;
    }

    void run(Consumer<Runnable> body) {
      runner.accept(body);
    }
  }

  @AfterEach
  void stop() {
    servers.close();
  }

  @ParameterizedTest
  @CsvSource({
    "INITIALIZER, 2, startTimeout, 1m",
    "LOCK, 2, startTimeout, 0s",
    "MONITOR, 0, startTimeout, 1m",
    "INITIALIZER, 0, startTimeout, 0s",
    "LOCK, 1, staticNodes, true"
  })
  void aClientWithoutOtherMonitorsWorks(Holder holder, int replicas, String setting, String value) {
    RedisGroup group = group(replicas);
    holder.run(need -> use(client(group, need).settings(Map.of(setting, value))));
  }

  @Test
  void aVoterWithItsOwnProviderWorks() {
    RedisGroup group = group(1);
    NodeAddress voter = new NodeAddress(RedisServers.LOOPBACK, servers.ports().any("127.0.0.1"));
    Holder.INITIALIZER.run(
        need ->
            use(
                client(group, need)
                    .monitor(
                        MonitorConfig.builder()
                            .voters(voter)
                            .listen(voter)
                            .stateDirectory(servers.scratch("voter"))
                            .credentials(provider(need))
                            .build())));
  }

  @Test
  void aPoolWhoseLeaderHasItsOwnProviderWorks() {
    RedisGroup group = group(2);
    Holder.MONITOR.run(
        need -> {
          MonitorConfig monitor =
              MonitorConfig.builder()
                  .election(ElectionMode.NODES)
                  .credentials(provider(need))
                  .build();
          try (JedisFailoverPool pool =
                  configure(JedisFailoverPool.builder(), group, need).monitor(monitor).build();
              Jedis jedis = pool.getResource()) {
            assertThat(jedis.set("key", "value")).isEqualTo("OK");
            assertThat(jedis.get("key")).isEqualTo("value");
          }
        });
  }

  @Test
  void aClientOfSentinelsWorks() {
    assumeTrue(RealSentinel.version().isPresent(), "redis-sentinel is not installed");
    RedisGroup group = group(1);
    try (RealSentinels sentinels = RealSentinels.start(servers, group, "")) {
      Holder.INITIALIZER.run(
          need ->
              use(
                  client(group, need)
                      .masterName(LocalMonitors.NAME)
                      .sentinels(sentinels.addresses().toArray(NodeAddress[]::new))
                      .sentinelClientConfig(
                          DefaultJedisClientConfig.builder()
                              .credentialsProvider(
                                  () -> {
                                    need.run();
                                    return new DefaultRedisCredentials(null, (char[]) null);
                                  })
                              .build())));
    }
  }

  /** The building thread does not run the callbacks of a TLS handshake for other threads. */
  @ParameterizedTest
  @EnumSource(names = {"INITIALIZER", "LOCK"})
  void aStartThatTimesOutNamesTheBuildingThread(Holder holder) {
    RedisNode node = servers.start();
    node.freeze(); // A reply would show that the server has no TLS.
    holder.run(
        need -> {
          RedisFailoverClient.Builder client =
              RedisFailoverClient.builder()
                  .nodes(node.address())
                  .staticNodes()
                  .startTimeout(Duration.ofSeconds(2))
                  .clientConfig(tls(need));
          assertThatThrownBy(client::build)
              .isInstanceOf(MasterUnavailableException.class)
              .hasMessageContaining("for the thread that builds the client")
              .hasMessageContaining(holder == Holder.LOCK ? "holds a lock" : "static initializer")
              .hasMessageNotContaining("CPU");
        });
  }

  private static JedisClientConfig tls(Runnable need) {
    SSLParameters parameters =
        new SSLParameters() {
          @Override
          public String[] getCipherSuites() {
            need.run();
            return super.getCipherSuites();
          }
        };
    return DefaultJedisClientConfig.builder()
        .sslOptions(SslOptions.builder().sslParameters(parameters).build())
        .build();
  }

  private RedisGroup group(int replicas) {
    RedisGroup group = servers.group(replicas);
    group
        .nodes()
        .forEach(
            node -> node.command("ACL", "SETUSER", "app", "on", ">secret", "~*", "&*", "+@all"));
    return group;
  }

  private static void use(RedisFailoverClient.Builder builder) {
    try (RedisFailoverClient redis = builder.build()) {
      assertThat(redis.set("key", "value")).isEqualTo("OK");
      assertThat(redis.get("key")).isEqualTo("value");
      try (Jedis jedis = redis.asPool().getResource()) {
        assertThat(jedis.incr("count")).isOne();
        assertThat(jedis.get("count")).isEqualTo("1");
      }
    }
  }

  private static RedisFailoverClient.Builder client(RedisGroup group, Runnable need) {
    return configure(RedisFailoverClient.builder(), group, need);
  }

  private static <B extends FailoverBuilder<B>> B configure(
      B builder, RedisGroup group, Runnable need) {
    JedisClientConfig login =
        DefaultJedisClientConfig.builder().credentialsProvider(provider(need)).build();
    return builder
        .nodes(Stream.of(group.addresses()).map(a -> ALIAS + ":" + a.port()).toArray(String[]::new))
        .clientConfig(login)
        .callTimeout(Waits.DEFAULT)
        .addressMapper(
            address -> {
              need.run();
              return new HostAndPort(RedisServers.LOOPBACK, address.getPort());
            });
  }

  private static Supplier<RedisCredentials> provider(Runnable need) {
    return () -> {
      need.run();
      return new DefaultRedisCredentials("app", "secret");
    };
  }
}
