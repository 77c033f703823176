package io.github.jedisfailover.internal.discovery.lease;

import io.github.jedisfailover.internal.base.connection.KeptConnection;
import io.github.jedisfailover.internal.base.connection.LinkConfig;
import io.github.jedisfailover.internal.base.connection.SentinelQueries;
import io.github.jedisfailover.internal.base.text.ProtocolText;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.JedisClientConfig;

/** Queries a monitor of another JVM, or a Redis Sentinel, over a connection for the lease alone. */
@NullMarked
public final class RemoteVoter implements LeaseVoter {
  private static final int TIMEOUT_MILLIS = 1_000;

  private final String masterName;
  private final KeptConnection connection;

  /**
   * @param login credentials, TLS and address mapping
   */
  public RemoteVoter(NodeAddress voter, String masterName, JedisClientConfig login) {
    this.masterName = masterName;
    this.connection =
        new KeptConnection(
            voter,
            new LinkConfig(
                login, ProtocolText.OBSERVER_NAME + "-lease", TIMEOUT_MILLIS, TIMEOUT_MILLIS));
  }

  @Override
  public Optional<VoterStatus> ask(NodeAddress master) {
    return connection.ask(open -> LeaseQueries.ask(open, masterName, master));
  }

  @Override
  public void requestCopies() {
    connection.ask(
        open -> Optional.ofNullable(SentinelQueries.ask(open, masterName, "REQUEST-COPIES")));
  }

  @Override
  public void release() {
    connection.release();
  }

  @Override
  public void close() {
    connection.cut();
  }
}
