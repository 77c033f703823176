package io.github.jedisfailover.acceptance.reads;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import ch.qos.logback.classic.Level;
import io.github.jedisfailover.FailoverSession;
import io.github.jedisfailover.JedisFailoverPool;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.FaultStage;
import io.github.jedisfailover.acceptance.fixture.SharedGroup;
import io.github.jedisfailover.acceptance.fixture.Stage;
import io.github.jedisfailover.config.ReadFrom;
import io.github.jedisfailover.integration.spring.FailoverConnectionFactory;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.LogLines;
import io.github.jedisfailover.testsupport.TlsAccess;
import io.github.jedisfailover.topology.MasterProcess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.data.redis.core.StringRedisTemplate;
import redis.clients.jedis.AbstractPipeline;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.DefaultRedisCredentials;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.Transaction;
import redis.clients.jedis.exceptions.JedisAccessControlException;
import redis.clients.jedis.util.PrefixedKeyArgumentPreProcessor;

/**
 * The master's eviction sees the reads that replicas and the client-side cache serve. The servers
 * raise a key's LFU counter by one for each access, so the tests can count the accesses.
 */
@Tag("client")
class EvictionIT {
  @RegisterExtension static final SharedGroup SERVERS = new SharedGroup(2);

  private static final String CLIENT = "eviction";
  private static final int NEW_KEY_COUNTER = 5;

  private FaultStage stage;
  private volatile String password = "first";

  @BeforeEach
  void begin() {
    use(new FaultStage(SERVERS));
  }

  private void use(FaultStage next) {
    stage = next;
    for (RedisNode node : List.of(stage.master, stage.one, stage.two)) {
      node.command("CONFIG", "SET", "maxmemory", "1gb");
      node.command("CONFIG", "SET", "lfu-log-factor", "0");
      node.command("CONFIG", "SET", "lfu-decay-time", "0");
      node.command("ACL", "SETUSER", "app", "reset", "on", ">first", "~app:*", "+@all");
      node.command("CONFIG", "RESETSTAT");
      policy(node, "allkeys-lfu");
    }
  }

  @AfterEach
  void end() {
    stage.close();
  }

  private static void policy(RedisNode node, String policy) {
    node.command("CONFIG", "SET", "maxmemory-policy", policy);
  }

  private void store(String... keys) {
    List.of(keys).forEach(key -> stage.master.command("SET", key, "v"));
    stage.syncReplicas();
  }

  private RedisFailoverClient client(Consumer<RedisFailoverClient.Builder> more) {
    return stage.client(b -> more.accept(b.clientName(CLIENT)));
  }

  private RedisFailoverClient restrictedClient() {
    return client(
        b ->
            b.clientConfig(
                DefaultJedisClientConfig.builder()
                    .credentialsProvider(() -> new DefaultRedisCredentials("app", password))
                    .build()));
  }

  private static long accesses(RedisNode node, String key) {
    return (Long) node.command("OBJECT", "FREQ", key) - NEW_KEY_COUNTER;
  }

  private void awaitAccesses(int count, String... keys) {
    for (String key : keys) {
      await(key).untilAsserted(() -> assertThat(accesses(stage.master, key)).isEqualTo(count));
    }
  }

  private static void readUntilTouched(RedisFailoverClient redis, String key, RedisNode master) {
    long before = master.calls("touch");
    await().until(() -> redis.get(key) != null && master.calls("touch") > before);
  }

  private static boolean hasThread() {
    return Thread.getAllStackTraces().keySet().stream()
        .anyMatch(thread -> ("ha-" + CLIENT + "-touch").equals(thread.getName()));
  }

  private List<String> connections(String lastCommand) {
    return stage
        .master
        .command("CLIENT", "LIST")
        .toString()
        .lines()
        .filter(line -> line.contains(" cmd=" + lastCommand + " "))
        .toList();
  }

  @Test
  void popularKeysSurviveAFloodOfOthers() {
    String[] popular = IntStream.range(0, 100).mapToObj(i -> "popular:" + i).toArray(String[]::new);
    store(popular);
    try (RedisFailoverClient redis = client(b -> b.readFrom(ReadFrom.REPLICA))) {
      IntStream.range(0, 10).forEach(any -> redis.mget(popular));
      await().until(() -> List.of(popular).stream().allMatch(k -> accesses(stage.master, k) > 0));
      long used = Long.parseLong(stage.master.info("memory").get("used_memory"));
      stage.master.command("CONFIG", "SET", "maxmemory", Long.toString(used + (3 << 20)));
      // SETRANGE keeps the replication backlog small, which also counts as used memory.
      IntStream.range(0, 6_000).forEach(i -> redis.setrange("once:" + i, 2_000, "x"));
      assertThat(Long.parseLong(stage.master.info("stats").get("evicted_keys")))
          .isGreaterThan(2_000);
      assertThat(stage.master.command("EXISTS", popular)).isEqualTo(100L);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"off", "all"})
  @Tag("gate")
  void everyKindOfReadAtAReplicaCounts(String sharing) {
    // The master serves a read while a replica is slow, so a round may not test every kind.
    await().pollInSameThread().until(() -> readsAtMasterOfEachKind(sharing) == 0);
  }

  /** Asserts that each kind of read counts once, and returns how many the master has served. */
  private long readsAtMasterOfEachKind(String sharing) {
    stage.master.command("FLUSHALL");
    stage.master.command("CONFIG", "RESETSTAT");
    String[] keys = {
      "plain", "many:1", "many:2", "raw", "view", "bounded", "session", "piped", "spring", "p:key"
    };
    store(keys);
    try (RedisFailoverClient redis = client(b -> b.settings(Map.of("sharedConnections", sharing)));
        FailoverSession session = redis.session()) {
      FaultStage.awaitStrongReads(redis, stage.one, stage.two);
      redis.get("plain");
      redis.mget("many:1", "many:2");
      redis.executeCommand(new CommandArguments(Command.GET).add("raw"));
      redis.within(Duration.ofMinutes(1)).get("view");
      redis.reading(ReadFrom.REPLICA.within(Duration.ofMinutes(1))).get("bounded");
      session.get("session");
      try (AbstractPipeline pipeline = redis.pipelined()) {
        pipeline.get("piped");
      }
      new StringRedisTemplate(new FailoverConnectionFactory(redis)).opsForValue().get("spring");
      redis.setKeyArgumentPreProcessor(new PrefixedKeyArgumentPreProcessor("p:"));
      redis.get("key");
      awaitAccesses(1, keys);
      return stage.master.calls("get") + stage.master.calls("mget");
    }
  }

  @Test
  void aBinaryKeyIsTouchedInTheClientsDatabase() {
    byte[] key = {0, -1, -128, '\n'};
    try (Jedis direct = new Jedis(stage.master.address().host(), stage.master.port());
        RedisFailoverClient redis =
            client(b -> b.clientConfig(DefaultJedisClientConfig.builder().database(2).build()))) {
      direct.select(2);
      direct.set(key, "v".getBytes(UTF_8));
      stage.syncReplicas();
      byte[] reused = key.clone();
      redis.reading(ReadFrom.REPLICA).get(reused);
      reused[0] = 1;
      await().until(() -> direct.objectFreq(key) == NEW_KEY_COUNTER + 1);
    }
  }

  @Test
  void aPooledJedisAtAReplicaCountsInTheDatabaseThatItHasSelected() {
    store("plain", "queued", "selected");
    try (Jedis direct = new Jedis(stage.master.address().host(), stage.master.port());
        JedisFailoverPool pool = stage.pool(b -> b.readFrom(ReadFrom.REPLICA))) {
      direct.select(3);
      direct.set("selected", "v");
      stage.syncReplicas();
      try (Jedis jedis = pool.getResource()) {
        try (Transaction transaction = jedis.multi()) {
          transaction.get("queued");
          transaction.exec();
        }
        jedis.select(3);
        jedis.get("selected");
      }
      await().until(() -> direct.objectFreq("selected") == NEW_KEY_COUNTER + 1);
      try (Jedis jedis = pool.getResource()) {
        jedis.get("plain");
      }
      awaitAccesses(1, "plain", "queued");
      assertThat(accesses(stage.master, "selected")).isZero();
    }
  }

  @Test
  void hitsOfTheCacheCountAndMissesDoNotCountTwice() {
    store("cached", "later");
    try (RedisFailoverClient redis = client(b -> b.settings(Map.of("cache.enabled", "true")))) {
      await().until(() -> redis.get("later") != null && redis.getCache().getSize() == 1);
      redis.getCache().getAndResetStats();
      IntStream.range(0, 6).forEach(any -> redis.get("cached"));
      assertThat(redis.getCache().getStats().getHitCount()).isPositive();
      await().until(() -> accesses(stage.master, "cached") >= 6);
      readUntilTouched(redis, "later", stage.master);
      assertThat(accesses(stage.master, "cached")).isEqualTo(6);
      assertThat(connections("touch")).singleElement().asString().contains(" flags=N ");
    }
  }

  @Test
  void aSingleServerWithTlsIsTouchedForHitsOfTheCache(@TempDir Path directory) {
    assumeTrue(TlsAccess.missing().isEmpty(), TlsAccess.missing());
    TlsAccess tls = TlsAccess.create(directory, "ip:127.0.0.1");
    try (RedisServers servers = RedisServers.open(tls)) {
      RedisNode node = servers.start("--maxmemory", "1gb", "--maxmemory-policy", "volatile-lru");
      node.command("SET", "key", "v");
      try (RedisFailoverClient redis =
          RedisFailoverClient.builder()
              .nodes(node.address())
              .clientConfig(tls.client().build())
              .settings(Map.of("cache.enabled", "true"))
              .build()) {
        readUntilTouched(redis, "key", node);
      }
    }
  }

  @Test
  void readsThatTouchNothingOrThatTheMasterServesAreNotSent() {
    store("unread", "direct", "last");
    try (RedisFailoverClient redis = client(b -> {})) {
      redis.exists("unread");
      redis.type("unread");
      redis.ttl("unread");
      redis.objectEncoding("unread");
      redis.get("missing");
      redis.reading(ReadFrom.MASTER).get("direct");
      for (int batch = 1; batch <= 2; batch++) {
        redis.reading(ReadFrom.REPLICA).get("last");
        awaitAccesses(batch, "last");
      }
      assertThat(accesses(stage.master, "unread")).isZero();
      assertThat(accesses(stage.master, "direct")).isOne();
      assertThat(stage.master.info("stats")).containsEntry("keyspace_misses", "0");
    }
  }

  @Test
  void theSettingSwitchesItOff() {
    store("off", "on");
    try (RedisFailoverClient off = client(b -> b.settings(Map.of("touchKeys", "false")));
        RedisFailoverClient on = stage.client()) {
      off.get("off");
      readUntilTouched(on, "on", stage.master);
      assertThat(hasThread()).isFalse();
      assertThat(accesses(stage.master, "off")).isZero();
    }
  }

  @Test
  void anotherPolicyCostsNoThreadOrConnectionAndAChangeIsNoticed() {
    stage.close();
    use(new FaultStage());
    store("early", "late");
    policy(stage.master, "noeviction");
    try (RedisFailoverClient redis = client(b -> b.readFrom(ReadFrom.REPLICA))) {
      stage.master.freeze(); // The check then lasts long enough to be seen.
      try {
        redis.get("early");
        await().until(EvictionIT::hasThread);
      } finally {
        stage.master.thaw();
      }
      // Only the connection for the master's replication offset remains.
      await().until(() -> !hasThread() && connections("info").size() == 1);
      redis.get("early");
      assertThat(stage.master.calls("touch")).isZero();
      policy(stage.master, "allkeys-lfu");
      long before = accesses(stage.master, "early");
      readUntilTouched(redis, "late", stage.master);
      assertThat(accesses(stage.master, "early")).isEqualTo(before);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"-touch", "-info"})
  void aRejectionIsLoggedOnceAndFailsNoRead(String rule) {
    store("app:key");
    stage.master.command("ACL", "SETUSER", "app", rule);
    try (LogLines log = LogLines.from(Level.WARN);
        RedisFailoverClient redis = restrictedClient()) {
      await().until(() -> redis.get("app:key") != null && !log.with("or TOUCH").isEmpty());
      await().until(() -> !hasThread());
      assertThat(redis.get("app:key")).isEqualTo("v");
      assertThat(hasThread()).as("a thread during the pause").isFalse();
      // Another master ends the pause, and so does the same one after an outage.
      stage.master.command("ACL", "LOG", "RESET");
      stage.source.say(List.of());
      stage.source.say(stage.master, stage.one, stage.two);
      await().until(() -> redis.get("app:key") != null && hasDenied(rule));
      await().until(() -> !hasThread());
      assertThat(log.with("or TOUCH")).singleElement().asString().contains("NOPERM");
    }
  }

  private boolean hasDenied(String rule) {
    return stage.master.command("ACL", "LOG").toString().contains(rule.substring(1));
  }

  @Test
  void aPooledJedisCountsAReadThatReturnsNilButNoDeniedOne() {
    stage.master.command("HSET", "app:blocked", "mallory", "yes");
    store("secret");
    JedisClientConfig login =
        DefaultJedisClientConfig.builder().user("app").password(password).build();
    try (JedisFailoverPool pool =
            stage.pool(b -> b.readFrom(ReadFrom.REPLICA).clientConfig(login));
        Jedis jedis = pool.getResource()) {
      assertThatThrownBy(() -> jedis.strlen("secret"))
          .isInstanceOf(JedisAccessControlException.class);
      assertThat(jedis.hget("app:blocked", "alice")).isNull();
      awaitAccesses(1, "app:blocked");
    }
  }

  @Test
  void aServerThatTheMonitorsHaveNotAcceptedGetsNoKeys() {
    store("key");
    stage.source.judge(MasterProcess.of("f".repeat(40)));
    try (RedisFailoverClient redis = client(b -> b.readFrom(ReadFrom.REPLICA))) {
      long before = stage.master.calls("touch");
      assertThat(
              Stage.holds(
                  Duration.ofSeconds(2),
                  () -> redis.get("key") != null && stage.master.calls("touch") == before))
          .isTrue();
      stage.source.judge(MasterProcess.of(stage.master.info("server").get("run_id")));
      readUntilTouched(redis, "key", stage.master);
    }
  }

  @Test
  void anIdleConnectionThatTheServerHasClosedLosesNoKey() {
    store("first", "second");
    try (RedisFailoverClient redis = client(b -> b.readFrom(ReadFrom.REPLICA))) {
      redis.get("first");
      awaitAccesses(1, "first");
      stage.master.command("CONFIG", "SET", "timeout", "1");
      await().until(() -> connections("touch").isEmpty());
      stage.master.command("CONFIG", "SET", "timeout", "0");
      redis.get("second");
      awaitAccesses(1, "second");
    }
  }

  @Test
  void aForbiddenKeyDoesNotSpoilTheBatch() {
    store("app:key", "secret");
    try (RedisFailoverClient redis = restrictedClient()) {
      assertThatThrownBy(() -> redis.strlen("secret"))
          .isInstanceOf(JedisAccessControlException.class);
      try (AbstractPipeline pipeline = redis.reading(ReadFrom.REPLICA).pipelined()) {
        pipeline.strlen("secret");
        pipeline.get("app:key");
      }
      awaitAccesses(1, "app:key");
    }
  }

  @Test
  void aNewConnectionUsesTheCurrentPassword() {
    store("app:key");
    try (RedisFailoverClient redis = restrictedClient()) {
      readUntilTouched(redis, "app:key", stage.master);
      for (RedisNode node : List.of(stage.master, stage.one, stage.two)) {
        node.command("ACL", "SETUSER", "app", ">second", "<first");
      }
      password = "second";
      stage.master.command("CLIENT", "KILL", "USER", "app");
      readUntilTouched(redis, "app:key", stage.master);
    }
  }

  @Test
  void aFrozenMasterDelaysNoReadAndItsSuccessorIsTouched() {
    stage.close();
    use(new FaultStage());
    store("key");
    policy(stage.one, "allkeys-lru");
    try (RedisFailoverClient redis = client(b -> b.readFrom(ReadFrom.REPLICA))) {
      readUntilTouched(redis, "key", stage.master);
      stage.master.freeze();
      IntStream.range(0, 200).forEach(any -> assertThat(redis.get("key")).isEqualTo("v"));
      stage.switchToOne();
      readUntilTouched(redis, "key", stage.one);
      assertThat(hasThread()).isTrue();
    }
    assertThat(hasThread()).isFalse();
    await().until(() -> !stage.one.command("CLIENT", "LIST").toString().contains("cmd=touch"));
  }
}
