package io.github.jedisfailover.internal.discovery.startup;

import io.github.jedisfailover.config.FailoverConfig;
import io.github.jedisfailover.internal.base.connection.BriefTalks;
import io.github.jedisfailover.internal.base.connection.Connections;
import io.github.jedisfailover.internal.base.connection.LinkConfig;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Tries the configured database at startup. No other connection selects it before the first call.
 */
@NullMarked
public final class DatabaseCheck {
  private static final int TIMEOUT_MILLIS = 1_000;

  private DatabaseCheck() {}

  /** Why the database could not be selected. Database 0 always exists and is not tried. */
  public static Optional<JedisException> failure(NodeAddress master, FailoverConfig config) {
    int database = config.clientConfig().getDatabase();
    if (database == 0) {
      return Optional.empty();
    }
    LinkConfig link =
        new LinkConfig(config.clientConfig(), config.clientName(), TIMEOUT_MILLIS, TIMEOUT_MILLIS);
    try (BriefTalks connections = new BriefTalks(link)) {
      connections.ask(master, c -> Connections.ask(c, Command.SELECT, Integer.toString(database)));
      return Optional.empty();
    } catch (JedisException e) {
      return Optional.of(e);
    }
  }
}
