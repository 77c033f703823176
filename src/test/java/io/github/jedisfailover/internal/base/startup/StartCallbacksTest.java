package io.github.jedisfailover.internal.base.startup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.testsupport.StaticInitializer;
import io.github.jedisfailover.testsupport.Waits;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.DefaultRedisCredentials;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.HostAndPortMapper;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.RedisCredentials;
import redis.clients.jedis.RedisCredentialsProvider;

class StartCallbacksTest {
  private static final List<NodeAddress> NODES = List.of(new NodeAddress("node", 1));
  private static final HostAndPort NODE = new HostAndPort("node", 1);
  private static final HostAndPort ANNOUNCED = new HostAndPort("announced", 1);

  private final StartCallbacks callbacks = new StartCallbacks();
  private final AtomicInteger port = new AtomicInteger(10);
  private final List<String> calls = new CopyOnWriteArrayList<>();
  private final AtomicReference<String> password = new AtomicReference<>("first");

  @Test
  void callbacksThatOtherThreadsCanRunAreKept() {
    JedisClientConfig config =
        DefaultJedisClientConfig.builder()
            .credentialsProvider(new WipingProvider(() -> {}))
            .hostAndPortMapper(address -> address)
            .build();

    assertThat(callbacks.forNodes(config, NODES)).isSameAs(config);
  }

  @Test
  void aProviderWithItsOwnLockIsSharedUntilTheInitializerEnds() {
    AtomicReference<RedisCredentialsProvider> adapted = new AtomicReference<>();
    StaticInitializer.run(
        need -> {
          adapted.set((RedisCredentialsProvider) callbacks.adapt(new WipingProvider(need)));
          password.set("second");

          assertThat(logIn(adapted.get())).isEqualTo("first");
          assertThat(elsewhere(() -> logIn(adapted.get())).join()).isEqualTo("first");
          assertThat(calls).containsExactly("prepare", "get", "cleanUp");
          adapted.get().prepare();
        });
    await().pollInSameThread().until(() -> !callbacks.needCurrentThread());
    calls.clear();

    assertThat(adapted.get().get().getPassword()).isEqualTo("second".toCharArray());
    adapted.get().cleanUp();
    assertThat(calls).containsExactly("prepare", "get", "cleanUp");

    password.set("third");
    adapted.get().prepare();
    char[] third = adapted.get().get().getPassword();
    assertThat(third).isEqualTo("third".toCharArray());
    adapted.get().cleanUp();
    assertThat(third).containsOnly('\0');
  }

  @Test
  void theBuildingThreadMapsNewAddressesUntilItReleasesTheLock() {
    Object lock = new Object();
    HostAndPortMapper adapted;
    CompletableFuture<HostAndPort> unserved;
    synchronized (lock) {
      adapted =
          adapt(
              address -> {
                synchronized (lock) {
                  return new HostAndPort("mapped", port.get());
                }
              });
      port.set(20);

      assertThat(elsewhere(() -> adapted.getHostAndPort(NODE)).join().getPort()).isEqualTo(10);
      CompletableFuture<HostAndPort> served = elsewhere(() -> adapted.getHostAndPort(ANNOUNCED));
      adapted.getHostAndPort(ANNOUNCED);
      assertThat(served.join().getPort()).isEqualTo(20);
      unserved = elsewhere(() -> adapted.getHostAndPort(new HostAndPort("late", 1)));
      port.set(30);
    }

    assertThat(unserved.join().getPort()).isEqualTo(30);
    await().until(() -> adapted.getHostAndPort(NODE).getPort() == 30);
  }

  @Test
  void aFailureIsNotKept() {
    StaticInitializer.run(
        need -> {
          port.set(0);
          HostAndPortMapper adapted =
              adapt(
                  address -> {
                    need.run();
                    return new HostAndPort("mapped", 100 / port.get());
                  });

          assertThatThrownBy(() -> adapted.getHostAndPort(NODE))
              .isInstanceOf(ArithmeticException.class);
          port.set(10);
          assertThat(adapted.getHostAndPort(NODE).getPort()).isEqualTo(10);
        });
  }

  private HostAndPortMapper adapt(HostAndPortMapper mapper) {
    return callbacks
        .forNodes(DefaultJedisClientConfig.builder().hostAndPortMapper(mapper).build(), NODES)
        .getHostAndPortMapper();
  }

  private static String logIn(RedisCredentialsProvider provider) {
    provider.prepare();
    try {
      return new String(provider.get().getPassword());
    } finally {
      provider.cleanUp();
    }
  }

  private static <T> CompletableFuture<T> elsewhere(Supplier<T> work) {
    return CompletableFuture.supplyAsync(work, task -> new Thread(task).start())
        .orTimeout(Waits.DEFAULT.toSeconds(), TimeUnit.SECONDS);
  }

  private final class WipingProvider implements RedisCredentialsProvider {
    private final Runnable need;
    private char[] secret = {};

    WipingProvider(Runnable need) {
      this.need = need;
    }

    @Override
    public synchronized void prepare() {
      need.run();
      calls.add("prepare");
      secret = password.get().toCharArray();
    }

    @Override
    public synchronized RedisCredentials get() {
      calls.add("get");
      return new DefaultRedisCredentials("app", secret);
    }

    @Override
    public synchronized void cleanUp() {
      calls.add("cleanUp");
      Arrays.fill(secret, '\0');
    }
  }
}
