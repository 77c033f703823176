package io.github.jedisfailover.internal.client.execution.call;

import io.github.jedisfailover.internal.base.connection.Connections;
import io.github.jedisfailover.internal.base.runtime.Log;
import io.github.jedisfailover.internal.client.execution.failure.FailureClassifier;
import io.github.jedisfailover.internal.client.pool.NodePool;
import io.github.jedisfailover.internal.client.pool.connection.NodeConnection;
import io.github.jedisfailover.internal.client.routing.CommandNames;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.BuilderFactory;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.exceptions.JedisDataException;

/**
 * Repeats the application's {@code CONFIG SET notify-keyspace-events} before it subscribes. Redis
 * does not replicate the setting, so a later master would send no events. Thread-safe.
 */
@NullMarked
public final class KeyspaceFlags {
  private static final Log log = Log.of(KeyspaceFlags.class);
  private static final String SETTING = "notify-keyspace-events";

  private final String client;
  private final AtomicBoolean refusalLogged = new AtomicBoolean();
  private volatile String wanted = "";

  public KeyspaceFlags(String client) {
    this.client = client;
  }

  void note(CommandArguments command) {
    if ("CONFIG".equals(CommandNames.name(command))
        && "SET".equalsIgnoreCase(CommandNames.exact(command, 1))) {
      for (int i = 2; i + 1 < command.size(); i += 2) {
        if (SETTING.equalsIgnoreCase(CommandNames.exact(command, i))) {
          wanted = CommandNames.exact(command, i + 1);
        }
      }
    }
  }

  /**
   * Adds the flags that the master lacks, and removes none, because other programs may need them.
   *
   * @throws JedisDataException only if the master is temporarily busy
   */
  public void addAt(NodePool master, NodeConnection connection) {
    String flags = wanted;
    if (flags.isEmpty()) {
      return;
    }
    try {
      Map<String, String> settings =
          BuilderFactory.STRING_MAP.build(
              Connections.reply(connection, Command.CONFIG, "GET", SETTING));
      String present = settings.get(SETTING);
      if (present != null && !flags.chars().allMatch(flag -> present.indexOf(flag) >= 0)) {
        Connections.reply(connection, Command.CONFIG, "SET", SETTING, present + flags);
      }
    } catch (JedisDataException e) {
      if (FailureClassifier.isRefusal(e.getMessage())) {
        throw e;
      }
      if (!refusalLogged.getAndSet(true)) {
        log.warn(
            "[{}] {} refuses to set notify-keyspace-events ({}), so subscribers may receive no keyspace events. Set it in the configuration of every node",
            client,
            master.address(),
            Connections.reason(e));
      }
    }
  }
}
