package io.github.jedisfailover.acceptance.reads;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import io.github.jedisfailover.RedisFailover;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.OptionalCache;
import io.github.jedisfailover.config.Consistency;
import io.github.jedisfailover.config.Durability;
import io.github.jedisfailover.config.RetryPolicy;
import io.github.jedisfailover.internal.base.text.NodeInfo;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.ReplicatedRedis;
import io.github.jedisfailover.testsupport.Door;
import io.github.jedisfailover.testsupport.JedisDoor;
import io.github.jedisfailover.testsupport.Programs;
import io.github.jedisfailover.testsupport.SlowLink;
import io.github.jedisfailover.topology.NodeAddress;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.JedisPubSub;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.UnifiedJedis;

/**
 * Programs that are correct on one server are also correct on a master with replicas, through each
 * entry point. Use {@code -Dfollowing.operations=10000} for a longer run.
 */
class CausalReadsIT {
  private static final int OPERATIONS = Integer.getInteger("following.operations", 400);

  private static final Duration LIMIT = Duration.ofMinutes(1);

  /** With {@code repl-disable-tcp-nodelay}, replicas lag by up to 40 ms. */
  private static ReplicatedRedis redis(boolean behind) {
    return ReplicatedRedis.builder()
        .serverArguments("--repl-disable-tcp-nodelay", behind ? "yes" : "no")
        .start();
  }

  @ParameterizedTest(name = "replicas behind: {0}")
  @ValueSource(booleans = {false, true})
  void readsObserveOwnAndCausallyPrecedingWrites(boolean behind) throws Exception {
    try (ReplicatedRedis redis = redis(behind);
        RedisFailoverClient client = OptionalCache.apply(redis.clientBuilder()).build();
        RedisFailoverClient second =
            OptionalCache.apply(redis.clientBuilder()).clientName("second").build();
        RedisFailover parts = parts(redis);
        RedisClient genuine = parts.redisClient()) {
      Door plain = PreloadingDoor.of(client);
      Door other = PreloadingDoor.of(second);
      Map<String, Door[]> doors = new LinkedHashMap<>();
      doors.put("client", new Door[] {plain, plain});
      doors.put("two clients", new Door[] {new PreloadingDoor(plain, other), other});
      doors.put("view", both(PreloadingDoor.of(client.retrying(RetryPolicy.DEFAULT))));
      doors.put("pipelines", both(new JedisDoor(client, true)));
      doors.put("RedisClient", both(PreloadingDoor.of(genuine)));
      Map<String, Integer> wrong = new LinkedHashMap<>();
      doors.forEach(
          (name, pair) -> {
            for (Programs program : Programs.values()) {
              wrong.put(name + ", " + program, wrong(program, pair, name));
            }
          });
      System.out.printf(
          "reads that follow, replicas behind %s: %d operations each, wrong: %s%n",
          behind, OPERATIONS, wrong);
      assertThat(wrong.values()).containsOnly(0);
      OptionalCache.assertUsed(client.getCache());
      OptionalCache.assertUsed(second.getCache());
      OptionalCache.assertUsed(parts.getCache());
    }
  }

  private static RedisFailover parts(ReplicatedRedis redis) {
    return OptionalCache.apply(RedisFailover.builder())
        .settings(Map.of("nodes", list(redis.nodes()), "monitors", list(redis.monitorAddresses())))
        .build();
  }

  private static String list(List<?> addresses) {
    return addresses.stream().map(Object::toString).collect(Collectors.joining(","));
  }

  private static Door[] both(Door door) {
    return new Door[] {door, door};
  }

  private static int wrong(Programs program, Door[] doors, String name) {
    try {
      String prefix = "{" + name + program + "}";
      return program.wrong(doors[0], doors[1], prefix, OPERATIONS);
    } catch (Exception e) {
      throw new IllegalStateException(name + ", " + program, e);
    }
  }

  /** Only the reads directly after a write go to the master, and connections are reused. */
  @Test
  void readsGoBackToTheReplicasAfterAWrite() {
    try (ReplicatedRedis redis = redis(false);
        RedisFailoverClient client = OptionalCache.apply(redis.clientBuilder()).build()) {
      client.set("key", "value");
      redis.awaitReplicasInSync();
      client.get("key");
      client.get("key");
      client.get("key");
      long atMaster = redis.master().calls("get");
      long opened = connections(redis);
      for (int i = 0; i < 100; i++) {
        assertThat(client.get("key")).isEqualTo("value");
      }
      assertThat(redis.master().calls("get")).isEqualTo(atMaster);
      assertThat(connections(redis)).as("with those of this test").isLessThan(opened + 50);
    }
  }

  private static long connections(ReplicatedRedis redis) {
    return redis.replicas().stream()
        .map(replica -> NodeInfo.parse("" + replica.command("INFO", "stats")))
        .mapToLong(info -> info.number("total_connections_received").orElseThrow())
        .sum();
  }

  /** A read that waited for the master would block for the socket timeout of one minute. */
  @Test
  void aReadThatAReplicaCanServeDoesNotWaitForAFrozenMaster() {
    try (ReplicatedRedis redis =
            ReplicatedRedis.builder().downAfter(Duration.ofMinutes(5)).start();
        RedisFailoverClient client =
            OptionalCache.apply(redis.clientBuilder())
                .clientConfig(
                    DefaultJedisClientConfig.builder().socketTimeoutMillis(60_000).build())
                .build()) {
      client.set("key", "old");
      client.get("key"); // This read measures the master's usual latency.
      client.set("key", "value");
      redis.awaitReplicasInSync();
      RedisNode master = redis.master();
      master.freeze();
      assertTimeoutPreemptively(
          Duration.ofSeconds(30), () -> assertThat(client.get("key")).isEqualTo("value"));
      master.thaw();
      client.set("key", "other");
      assertThat(client.get("key")).as("known to have it again").isEqualTo("other");
    }
  }

  /**
   * The client cannot read offsets, so the master serves its reads for a while after a write. Only
   * {@code async} permits such a user.
   */
  @Test
  void aUserWithoutInfoPermissionReadsItsOwnWrites() throws Exception {
    try (ReplicatedRedis redis = redis(true)) {
      for (RedisNode node : redis.nodes()) {
        node.command("ACL", "SETUSER", "shop", "on", ">secret", "~*", "&*", "+@all", "-info");
      }
      DefaultJedisClientConfig shop =
          DefaultJedisClientConfig.builder().user("shop").password("secret").build();
      try (RedisFailoverClient client =
          OptionalCache.apply(redis.clientBuilder())
              .clientConfig(shop)
              .durability(Durability.ASYNC)
              .build()) {
        Door door = PreloadingDoor.of(client);
        assertThat(Programs.LOCK.wrong(door, door, "", OPERATIONS)).isZero();
        assertThat(Programs.QUEUE.wrong(door, door, "", OPERATIONS)).isZero();
      }
    }
  }

  /**
   * The other replica reports its offset and serves reads once it has caught up. Only {@code async}
   * permits such a user.
   */
  @Test
  void aReplicaThatDeniesInfoDoesNotPreventReadsFromTheOtherReplica() {
    try (ReplicatedRedis redis = redis(false)) {
      for (RedisNode node : redis.nodes()) {
        String info = node == redis.replicas().get(0) ? "-info" : "+info";
        node.command("ACL", "SETUSER", "shop", "on", ">secret", "~*", "&*", "+@all", info);
      }
      DefaultJedisClientConfig shop =
          DefaultJedisClientConfig.builder().user("shop").password("secret").build();
      try (RedisFailoverClient client =
          OptionalCache.apply(redis.clientBuilder())
              .clientConfig(shop)
              .durability(Durability.ASYNC)
              .build()) {
        RedisNode other = redis.replicas().get(1);
        long before = other.calls("get");
        for (int i = 0; i < OPERATIONS; i++) {
          client.set("key", "" + i);
          client.get("key"); // The master serves this read and reports its offset.
          redis.awaitReplicasInSync();
          assertThat(client.get("key")).isEqualTo("" + i);
        }
        if (!OptionalCache.ON) {
          assertThat(other.calls("get") - before).isGreaterThan(OPERATIONS / 4);
        }
      }
    }
  }

  /** Each reply of this master takes longer than a read would wait for a nearby master. */
  @Test
  void readsStayConsistentWithAHighLatencyMaster() throws Exception {
    try (ReplicatedRedis redis = redis(true);
        SlowLink link = SlowLink.to(redis.master(), Duration.ofMillis(150));
        RedisFailoverClient client =
            OptionalCache.apply(redis.clientBuilder())
                .addressMapper(a -> isAt(a, redis.master()) ? at(link.address()) : a)
                .build()) {
      Door door = new JedisDoor(client, false);
      assertThat(Programs.LOCK.wrong(door, door, "", 12)).isZero();
      assertThat(Programs.OTHER_THREAD.wrong(door, door, "", 12)).isZero();
      assertThat(client.health().reasons()).isEmpty();
    }
  }

  private static boolean isAt(HostAndPort address, RedisNode node) {
    return at(node.address()).equals(address);
  }

  private static HostAndPort at(NodeAddress node) {
    return new HostAndPort(node.host(), node.port());
  }

  /** Each message refers to a key that was written before the message was published. */
  @ParameterizedTest(name = "genuine RedisClient: {0}")
  @ValueSource(booleans = {false, true})
  void aSubscriberObservesWritesThatPrecedeTheMessage(boolean genuine) throws Exception {
    try (ReplicatedRedis redis = redis(true);
        RedisFailover parts = parts(redis);
        UnifiedJedis client =
            genuine ? parts.redisClient() : OptionalCache.apply(redis.clientBuilder()).build()) {
      Door door = PreloadingDoor.of(client);
      List<String> wrong = new CopyOnWriteArrayList<>();
      AtomicInteger heard = new AtomicInteger();
      JedisPubSub listener =
          new JedisPubSub() {
            @Override
            public void onMessage(String channel, String number) {
              if (!number.equals(client.get("text:" + number))) {
                wrong.add(number);
              }
              if (heard.incrementAndGet() == OPERATIONS) {
                unsubscribe();
              }
            }
          };
      Thread subscriber = new Thread(() -> client.subscribe(listener, "news"));
      subscriber.start();
      await().until(listener::isSubscribed);
      for (int i = 0; i < OPERATIONS; i++) {
        door.set("text:" + i, "" + i);
        client.publish("news", "" + i);
      }
      subscriber.join(60_000);
      assertThat(heard).hasValue(OPERATIONS);
      assertThat(wrong).isEmpty();
    }
  }

  /** This control shows that the lock program detects stale reads. */
  @Test
  void theLockProgramReadsStaleDataWithEventualConsistency() throws Exception {
    try (ReplicatedRedis redis = redis(true);
        RedisFailoverClient client =
            OptionalCache.apply(redis.clientBuilder()).consistency(Consistency.EVENTUAL).build()) {
      Door door = PreloadingDoor.of(client);
      Door atNodes = new JedisDoor(OptionalCache.bypass(client), false);
      await("replicas that are behind")
          .atMost(LIMIT)
          .until(() -> Programs.LOCK.wrong(atNodes, atNodes, "a", OPERATIONS) > 0);
      client.settings().consistency(Consistency.FOLLOWING);
      assertThat(Programs.LOCK.wrong(door, door, "b", OPERATIONS)).isZero();
    }
  }
}
