package io.github.jedisfailover.internal.base.jedis;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.security.GeneralSecurityException;
import java.util.Optional;
import javax.net.ssl.SSLEngine;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.JedisClientConfig;

/**
 * A server process that the client has accepted as the master, for another driver to connect to.
 */
@NullMarked
public interface AdmittedMaster {
  /** Returns the mapped and resolved address at which the client has reached the process. */
  InetSocketAddress socketAddress();

  /**
   * Returns whether a reply to {@code INFO server} comes from this process.
   *
   * @param info the reply, or an empty string if the server has rejected the command
   */
  boolean isDescribedBy(String info);

  /** Returns whether the client still uses this process as the master. Never blocks. */
  boolean isCurrent();

  /** Returns the ID of the process, which is empty if the user may not run {@code INFO}. */
  String runId();

  /** Returns the rules for writes to this process. */
  DriverWrites writes();

  /** Returns an engine for one connection if the settings enable TLS. It may read files. */
  Optional<SSLEngine> newTlsEngine(JedisClientConfig config)
      throws IOException, GeneralSecurityException;
}
