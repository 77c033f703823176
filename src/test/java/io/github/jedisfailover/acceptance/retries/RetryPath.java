package io.github.jedisfailover.acceptance.retries;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.writes.WritePath;
import io.github.jedisfailover.integration.spring.FailoverConnectionFactory;
import java.util.List;
import org.springframework.data.redis.core.RedisCallback;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.data.redis.core.script.RedisScript;

/** The calls that {@code retryWrites} covers. Each appends to a list, and returns its length. */
enum RetryPath {
  POOLED,
  MULTIPLEXED,
  /** EVALSHA of a script that the client has loaded. The next master answers NOSCRIPT. */
  SCRIPT,
  MULTIPLEXED_SCRIPT,
  PIPELINE,
  MULTIPLEXED_PIPELINE,
  MULTI,
  MULTIPLEXED_MULTI,
  TRANSACT,
  MULTIPLEXED_TRANSACT,
  WATCHING_TRANSACT,
  SPRING_TEMPLATE,
  /** Spring sends EVALSHA, and EVAL as a second call after NOSCRIPT. */
  SPRING_SCRIPT,
  SPRING_PIPELINE,
  SPRING_TRANSACTION,
  MULTIPLEXED_SPRING_TRANSACTION;

  static final RedisScript<Long> APPEND =
      RedisScript.of("return redis.call('RPUSH', KEYS[1], 'x')", Long.class);

  boolean isMultiplexed() {
    return name().startsWith("MULTIPLEXED") || this == SPRING_TEMPLATE;
  }

  boolean isTransaction() {
    return this == MULTI || this == MULTIPLEXED_MULTI || name().contains("TRANSACT");
  }

  long append(RedisFailoverClient client, String key) {
    return switch (this) {
      case POOLED, MULTIPLEXED, PIPELINE, MULTI, TRANSACT ->
          WritePath.valueOf(name()).append(client, key);
      case MULTIPLEXED_PIPELINE -> PIPELINE.append(client, key);
      case MULTIPLEXED_MULTI -> MULTI.append(client, key);
      case MULTIPLEXED_TRANSACT -> TRANSACT.append(client, key);
      case SCRIPT, MULTIPLEXED_SCRIPT -> evaluate(client, key);
      case WATCHING_TRANSACT -> transactWatching(client, key);
      case SPRING_TEMPLATE -> template(client).opsForList().rightPush(key, "x");
      case SPRING_SCRIPT -> template(client).execute(APPEND, List.of(key));
      case SPRING_PIPELINE -> onlyReply(template(client).executePipelined(push(key)));
      case SPRING_TRANSACTION, MULTIPLEXED_SPRING_TRANSACTION ->
          onlyReply(template(client).execute(commit(key)));
    };
  }

  /** Only the warm-up loads the script, so that the observed call is a single command. */
  private static long evaluate(RedisFailoverClient client, String key) {
    if (RetryStage.OTHER_KEY.equals(key)) {
      client.scriptLoad(APPEND.getScriptAsString());
    }
    return (Long) client.evalsha(APPEND.getSha1(), 1, key);
  }

  private static long transactWatching(RedisFailoverClient client, String key) {
    return client.transact(
        transaction -> {
          transaction.multi();
          return transaction.rpush(key, "x");
        },
        key);
  }

  private static StringRedisTemplate template(RedisFailoverClient client) {
    FailoverConnectionFactory factory = new FailoverConnectionFactory(client);
    factory.start();
    return new StringRedisTemplate(factory);
  }

  private static RedisCallback<Long> push(String key) {
    return connection -> connection.listCommands().rPush(key.getBytes(UTF_8), new byte[] {'x'});
  }

  private static RedisCallback<List<Object>> commit(String key) {
    return connection -> {
      connection.multi();
      push(key).doInRedis(connection);
      return connection.exec();
    };
  }

  private static long onlyReply(List<Object> replies) {
    assertThat(replies).as("the replies, without the marker's").hasSize(1);
    return (Long) replies.get(0);
  }
}
