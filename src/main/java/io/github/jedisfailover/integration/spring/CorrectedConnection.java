package io.github.jedisfailover.integration.spring;

import io.github.jedisfailover.integration.spring.QueuedResults.Conversion;
import io.github.jedisfailover.internal.base.jedis.CommandEdit;
import io.github.jedisfailover.internal.base.jedis.SpringCalls;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.data.redis.connection.RedisGeoCommands;
import org.springframework.data.redis.connection.RedisHashCommands;
import org.springframework.data.redis.connection.RedisKeyCommands;
import org.springframework.data.redis.connection.RedisListCommands;
import org.springframework.data.redis.connection.RedisScriptingCommands;
import org.springframework.data.redis.connection.RedisServerCommands;
import org.springframework.data.redis.connection.RedisSetCommands;
import org.springframework.data.redis.connection.RedisStreamCommands;
import org.springframework.data.redis.connection.RedisStringCommands;
import org.springframework.data.redis.connection.RedisZSetCommands;
import org.springframework.util.Assert;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.UnifiedJedis;

/**
 * Applies the {@link DriverRules} to Spring's Jedis driver, and gives them the means to change a
 * command or its reply.
 */
@NullMarked
abstract class CorrectedConnection extends TranslatingConnection {
  private boolean convertsResults = true;

  CorrectedConnection(UnifiedJedis client, Translation translation) {
    super(client, translation);
  }

  CorrectedConnection(Jedis jedis, Translation translation) {
    super(jedis, translation);
  }

  /** Returns whether Spring Data rejects the commands that it cannot queue. */
  abstract boolean isBatching();

  /** Edits the following commands, until this method is called with null. */
  abstract void edit(@Nullable CommandEdit edit);

  final <T extends @Nullable Object> T edited(CommandEdit edit, Supplier<T> call) {
    edit(edit);
    try {
      return call.get();
    } finally {
      edit(null);
    }
  }

  /** Returns whether replies arrive only with the results of a pipeline or transaction. */
  final boolean defersReplies() {
    return isPipelined() || isQueueing();
  }

  @Override
  public void setConvertPipelineAndTxResults(boolean convert) {
    convertsResults = convert;
    super.setConvertPipelineAndTxResults(convert);
  }

  final boolean convertsResults() {
    return convertsResults;
  }

  /** Sends a raw command, which Spring Data can always queue, and converts its reply. */
  final @Nullable Object send(Conversion conversion, String command, byte[]... arguments) {
    Object reply = execute(command, arguments);
    if (!defersReplies()) {
      return conversion.apply(reply);
    }
    QueuedResults.convertLast(this, raw -> conversion);
    return null;
  }

  @Override
  public @Nullable Object execute(String command, byte[]... arguments) {
    if (!translation.imitatesLettuce() || command == null || arguments == null) {
      return super.execute(command, arguments);
    }
    byte[][] values = NullValues.orEmpty(arguments);
    return command.regionMatches(true, 0, "B", 0, 1)
        ? SpringCalls.POP.marked(() -> super.execute(command, values))
        : super.execute(command, values);
  }

  @Override
  @SuppressWarnings("NullAway") // A queued command returns null.
  public Long publish(byte[] channel, byte[] given) {
    byte[] message = translation.imitatesLettuce() ? NullValues.orEmpty(given) : given;
    return isBatching()
        ? (Long) execute("PUBLISH", channel, message)
        : super.publish(channel, message);
  }

  @Override
  @SuppressWarnings("NullAway") // A queued command returns null.
  public byte[] echo(byte[] message) {
    Assert.notNull(message, "Message must not be null");
    return isBatching() ? (byte[]) execute("ECHO", message) : super.echo(message);
  }

  @Override
  @SuppressWarnings("NullAway") // A queued command returns null.
  public String ping() {
    return isBatching() ? (String) send(ServerReplies::text, "PING") : super.ping();
  }

  @Override
  public RedisGeoCommands geoCommands() {
    return DriverRules.apply(RedisGeoCommands.class, super.geoCommands(), this);
  }

  @Override
  public RedisHashCommands hashCommands() {
    return DriverRules.apply(RedisHashCommands.class, super.hashCommands(), this);
  }

  @Override
  public RedisKeyCommands keyCommands() {
    return DriverRules.apply(RedisKeyCommands.class, super.keyCommands(), this);
  }

  @Override
  public RedisListCommands listCommands() {
    return DriverRules.apply(RedisListCommands.class, super.listCommands(), this);
  }

  @Override
  public RedisScriptingCommands scriptingCommands() {
    return DriverRules.apply(RedisScriptingCommands.class, super.scriptingCommands(), this);
  }

  @Override
  public RedisServerCommands serverCommands() {
    return DriverRules.apply(RedisServerCommands.class, super.serverCommands(), this);
  }

  @Override
  public RedisSetCommands setCommands() {
    return DriverRules.apply(RedisSetCommands.class, super.setCommands(), this);
  }

  @Override
  public RedisStreamCommands streamCommands() {
    return DriverRules.apply(RedisStreamCommands.class, super.streamCommands(), this);
  }

  /** Only an application that comes from Lettuce needs a rule for these frequent commands. */
  @Override
  public RedisStringCommands stringCommands() {
    return translation.imitatesLettuce()
        ? DriverRules.apply(RedisStringCommands.class, super.stringCommands(), this)
        : super.stringCommands();
  }

  @Override
  public RedisZSetCommands zSetCommands() {
    return DriverRules.apply(RedisZSetCommands.class, super.zSetCommands(), this);
  }
}
