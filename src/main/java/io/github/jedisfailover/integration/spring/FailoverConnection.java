package io.github.jedisfailover.integration.spring;

import io.github.jedisfailover.internal.base.jedis.Resp2Replies;
import io.github.jedisfailover.internal.base.jedis.SpringCalls;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.data.redis.connection.RedisServerCommands;
import org.springframework.data.redis.connection.RedisStreamCommands;
import redis.clients.jedis.AbstractPipeline;
import redis.clients.jedis.AbstractTransaction;
import redis.clients.jedis.UnifiedJedis;

/**
 * A Spring Data connection over the failover client. It has something to close only after a
 * pipeline, a transaction or {@code WATCH}. Spring Data would find that out through an exception
 * with a stack trace, after nearly every template call.
 *
 * <p>The client may use RESP3. Jedis decodes typed replies for either protocol. This class converts
 * raw replies to their RESP2 form, which Spring Data and its users expect.
 */
@NullMarked
final class FailoverConnection extends TranslatingConnection {
  private boolean needsClosing;
  private boolean closed;
  private boolean raw;

  FailoverConnection(UnifiedJedis client) {
    super(client);
  }

  @Override
  public void watch(byte[]... keys) {
    needsClosing = true;
    super.watch(keys);
  }

  @Override
  public void multi() {
    needsClosing = true;
    SpringCalls.MULTI.marked(
        () -> {
          super.multi();
          return null;
        });
  }

  @Override
  public void openPipeline() {
    needsClosing = true;
    super.openPipeline();
  }

  @Override
  protected void doClose() {
    closed = true;
    if (needsClosing) {
      super.doClose();
    }
  }

  @Override
  public boolean isClosed() {
    return closed;
  }

  @Override
  public @Nullable Object execute(String command, byte[]... args) {
    raw = true;
    try {
      // The reply is null in a pipeline or transaction.
      Object reply = SpringCalls.STREAM.marked(() -> super.execute(command, args));
      return Resp2Replies.of(command.getBytes(StandardCharsets.UTF_8), reply);
    } finally {
      raw = false;
    }
  }

  @Override
  public AbstractPipeline getRequiredPipeline() {
    AbstractPipeline pipeline = super.getRequiredPipeline();
    return raw ? new RawPipeline(pipeline) : pipeline;
  }

  @Override
  public AbstractTransaction getRequiredTransaction() {
    AbstractTransaction transaction = super.getRequiredTransaction();
    return raw ? new RawTransaction(transaction) : transaction;
  }

  /** Lets a stream listener survive a failover. See {@link SpringCalls}. */
  @Override
  public RedisStreamCommands streamCommands() {
    RedisStreamCommands own = super.streamCommands();
    return (RedisStreamCommands)
        Proxy.newProxyInstance(
            RedisStreamCommands.class.getClassLoader(),
            new Class<?>[] {RedisStreamCommands.class},
            (proxy, method, arguments) -> {
              try {
                return SpringCalls.STREAM.marked(() -> method.invoke(own, arguments));
              } catch (InvocationTargetException e) {
                throw e.getCause();
              }
            });
  }

  /** {@code CONFIG GET} is the one command whose raw reply Spring Data reads itself. */
  @Override
  public RedisServerCommands serverCommands() {
    RedisServerCommands own = super.serverCommands();
    return (RedisServerCommands)
        Proxy.newProxyInstance(
            RedisServerCommands.class.getClassLoader(),
            new Class<?>[] {RedisServerCommands.class},
            (proxy, method, arguments) -> {
              if (method.getName().equals("getConfig") && !isPipelined() && !isQueueing()) {
                return config((String) arguments[0]);
              }
              try {
                return method.invoke(own, arguments);
              } catch (InvocationTargetException e) {
                throw e.getCause();
              }
            });
  }

  private Properties config(String pattern) {
    byte[] get = "GET".getBytes(StandardCharsets.UTF_8);
    Properties found = new Properties();
    List<?> flat =
        (List<?>)
            Objects.requireNonNull(
                execute("CONFIG", get, pattern.getBytes(StandardCharsets.UTF_8)));
    for (int i = 0; i + 1 < flat.size(); i += 2) {
      found.setProperty(text(flat.get(i)), text(flat.get(i + 1)));
    }
    return found;
  }

  private static String text(Object reply) {
    return new String((byte[]) reply, StandardCharsets.UTF_8);
  }
}
