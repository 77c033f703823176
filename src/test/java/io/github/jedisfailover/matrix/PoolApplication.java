package io.github.jedisfailover.matrix;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.Callers;
import io.github.jedisfailover.testing.ReplicatedRedis;
import io.github.jedisfailover.testsupport.Waits;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.JedisPubSub;
import redis.clients.jedis.Pipeline;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.RedisProtocol;
import redis.clients.jedis.Response;
import redis.clients.jedis.Transaction;
import redis.clients.jedis.resps.Tuple;
import redis.clients.jedis.util.Pool;

/** Uses the pool of one client, and checks each reply. Its name is the prefix of its keys. */
final class PoolApplication implements AutoCloseable {
  private static final Map<String, String> FIELDS = Map.of("field", "value");
  private static final List<Tuple> SCORES = List.of(new Tuple("member", 1.5));

  private final ReplicatedRedis redis;
  private final String name;
  private final JedisClientConfig config;
  private final RedisFailoverClient client;
  private final Pool<Jedis> pool;
  private final Jedis kept;
  private final Jedis inOtherDatabase;
  private final Callers callers = new Callers();
  private long count;
  private long countInOtherDatabase;
  private Future<List<String>> job;
  private Future<String> message;

  PoolApplication(ReplicatedRedis redis, String name, DefaultJedisClientConfig.Builder settings) {
    this.redis = redis;
    this.name = name;
    config = settings.clientName(name).timeoutMillis((int) Waits.DEFAULT.toMillis()).build();
    client = redis.clientBuilder().clientConfig(config).callTimeout(Waits.DEFAULT).build();
    pool = client.asPool();
    kept = pool.getResource();
    inOtherDatabase = pool.getResource();
    inOtherDatabase.select(3);
  }

  void useEachKindOfCall(String user) {
    try (Jedis borrowed = pool.getResource()) {
      for (Jedis jedis : List.of(borrowed, kept)) {
        assertThat(jedis.aclWhoAmI()).as(name).isEqualTo(user);
        runCommands(jedis);
        runPipeline(jedis);
        runTransaction(jedis);
        jedis.watch(key("count"));
        runTransaction(jedis);
        readAtAReplica(jedis);
      }
    }
    assertThat(inOtherDatabase.aclWhoAmI()).as(name).isEqualTo(user);
    assertThat(inOtherDatabase.incr(key("count"))).as(name).isEqualTo(++countInOtherDatabase);
    assertThat(redis.master().command("GET", key("count"))).isEqualTo(Long.toString(count));
  }

  private void runCommands(Jedis jedis) {
    assertThat(jedis.incr(key("count"))).as(name).isEqualTo(++count);
    jedis.hset(key("hash"), FIELDS);
    jedis.zadd(key("scores"), 1.5, "member");
    assertThat(jedis.hgetAll(key("hash"))).as(name).isEqualTo(FIELDS);
    assertThat(jedis.zrangeWithScores(key("scores"), 0, -1)).as(name).isEqualTo(SCORES);
    assertRawScore(jedis.sendCommand(Protocol.Command.ZSCORE, key("scores"), "member"));
  }

  private void runPipeline(Jedis jedis) {
    try (Pipeline pipeline = jedis.pipelined()) {
      Response<Long> counted = pipeline.incr(key("count"));
      Response<Map<String, String>> fields = pipeline.hgetAll(key("hash"));
      Response<List<Tuple>> scores = pipeline.zrangeWithScores(key("scores"), 0, -1);
      Response<Object> score =
          pipeline.sendCommand(Protocol.Command.ZSCORE, key("scores"), "member");
      pipeline.sync();
      assertThat(List.of(counted.get(), fields.get(), scores.get()))
          .as(name)
          .isEqualTo(List.of(++count, FIELDS, SCORES));
      assertRawScore(score.get());
    }
  }

  private void runTransaction(Jedis jedis) {
    try (Transaction transaction = jedis.multi()) {
      transaction.incr(key("count"));
      transaction.hgetAll(key("hash"));
      transaction.zrangeWithScores(key("scores"), 0, -1);
      Response<Object> score =
          transaction.sendCommand(Protocol.Command.ZSCORE, key("scores"), "member");
      assertThat(transaction.exec()).as(name).startsWith(++count, FIELDS, SCORES);
      assertRawScore(score.get());
    }
  }

  /** A reply has its RESP2 form unless RESP3 is configured. */
  private void assertRawScore(Object score) {
    boolean resp3 = config.getRedisProtocol() == RedisProtocol.RESP3;
    assertThat(score).as(name).isEqualTo(resp3 ? 1.5 : Protocol.toByteArray(1.5));
  }

  private void readAtAReplica(Jedis jedis) {
    long before = readsAtReplicas();
    await(name + " reads at a replica")
        .pollInSameThread()
        .until(
            () -> {
              assertThat(jedis.get(key("count"))).isEqualTo(Long.toString(count));
              return readsAtReplicas() > before;
            });
  }

  private long readsAtReplicas() {
    return redis.replicas().stream().mapToLong(node -> node.calls("get")).sum();
  }

  /** Starts a blocking command and a subscription, and returns once the master has both. */
  void beginWaiting() throws Exception {
    job = callers.submit(this::takeJob);
    awaitConnection(job, "cmd=blpop");
    if (canSubscribe()) {
      message = callers.submit(this::receiveMessage);
      awaitConnection(message, "sub=1");
    } else {
      assertThatThrownBy(this::receiveMessage).hasMessageContaining("Set the protocol to RESP3");
    }
  }

  /** With RESP2, a subscribed connection cannot send a renewed token. */
  private boolean canSubscribe() {
    CommandArguments score =
        new CommandArguments(Protocol.Command.ZSCORE).key(key("scores")).add("member");
    return config.getAuthXManager() == null || client.executeCommand(score) instanceof Double;
  }

  /** Checks that both calls wait at the current master, and get what is sent to them there. */
  void endWaiting() throws Exception {
    awaitConnection(job, "cmd=blpop");
    kept.rpush(key("jobs"), "job");
    assertThat(Waits.resultOf(job)).containsExactly(key("jobs"), "job");
    if (message != null) {
      awaitConnection(message, "sub=1");
      kept.publish(key("news"), "message");
      assertThat(Waits.resultOf(message)).isEqualTo("message");
    }
  }

  private void awaitConnection(Future<?> call, String field) throws Exception {
    await(name + " has a connection with " + field)
        .until(() -> call.isDone() || hasConnection(field));
    if (call.isDone()) {
      throw new AssertionError(name + " ended early with " + call.get());
    }
  }

  private boolean hasConnection(String field) {
    return redis
        .master()
        .command("CLIENT", "LIST")
        .toString()
        .lines()
        .map(line -> List.of(line.split(" ")))
        .anyMatch(fields -> fields.containsAll(List.of("name=" + name, field)));
  }

  private List<String> takeJob() {
    try (Jedis jedis = pool.getResource()) {
      return jedis.blpop(0, key("jobs"));
    }
  }

  private String receiveMessage() {
    StringBuilder received = new StringBuilder();
    try (Jedis jedis = pool.getResource()) {
      jedis.subscribe(
          new JedisPubSub() {
            @Override
            public void onMessage(String channel, String text) {
              received.append(text);
              unsubscribe();
            }
          },
          key("news"));
    }
    return received.toString();
  }

  private String key(String suffix) {
    return name + ":" + suffix;
  }

  @Override
  public void close() {
    kept.close();
    inOtherDatabase.close();
    pool.close();
    callers.close();
  }
}
