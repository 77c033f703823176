package io.github.jedisfailover.internal.discovery;

import io.github.jedisfailover.topology.NodeAddress;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.JedisClientConfig;

/**
 * The monitors from which a client gets the topology if it runs no monitor itself.
 *
 * @param login credentials, TLS and address mapping
 * @param embedded whether they were configured as {@code monitors} and not as {@code sentinels}
 */
@NullMarked
public record RemoteMonitors(
    List<NodeAddress> addresses, JedisClientConfig login, boolean embedded) {
  /** For a client that finds the master by itself. */
  public static final RemoteMonitors NONE =
      new RemoteMonitors(List.of(), DefaultJedisClientConfig.builder().build(), false);

  /** The name of the setting that lists them. */
  public String setting() {
    return embedded ? "monitors" : "sentinels";
  }

  /** What messages call one of them. */
  public String noun() {
    return embedded ? "monitor" : "Sentinel";
  }

  /** Leaves out the credentials. */
  @Override
  public String toString() {
    return addresses.toString();
  }
}
