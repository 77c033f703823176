package io.github.jedisfailover.integration.spring;

import io.github.jedisfailover.internal.base.jedis.ClientAccess;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisException;

/** Finds out whether an address leads to a member of a client's group. */
@NullMarked
final class GroupMembership {
  private static final Logger log = LoggerFactory.getLogger(GroupMembership.class);

  private GroupMembership() {}

  /** Only the replication ID reveals a member behind a proxy or a Service of Kubernetes. */
  static boolean includes(ClientAccess client, HostAndPort address) {
    if (KnownNodes.discoveredBy(client).contains(address)) {
      return true;
    }
    try {
      client.awaitMaster(); // A client without a start timeout has not discovered its group yet.
    } catch (JedisException e) {
      log.debug("Cannot discover the members of the group", e);
    }
    KnownNodes members = KnownNodes.discoveredBy(client);
    Optional<String> id = replicationId(client, address);
    if (id.isEmpty() || members.addresses().isEmpty()) {
      return KnownNodes.of(client).contains(address) || sharesOutage(client, address);
    }
    // Being listed in the nodes is not enough, because Sentinels may lead to another group.
    return members.contains(address)
        || members.addresses().stream().anyMatch(node -> id.equals(replicationId(client, node)));
  }

  /** A proxy is down with its group, and a client without a start timeout must still start. */
  private static boolean sharesOutage(ClientAccess client, HostAndPort address) {
    List<HostAndPort> nodes = KnownNodes.of(client).addresses();
    return !nodes.isEmpty()
        && isDown(client, address)
        && nodes.stream().allMatch(node -> isDown(client, node));
  }

  private static boolean isDown(ClientAccess client, HostAndPort address) {
    try (Jedis server = new Jedis(address, client.clientConfig())) {
      server.ping();
      return false;
    } catch (JedisException e) {
      return e instanceof JedisConnectionException;
    }
  }

  private static Optional<String> replicationId(ClientAccess client, HostAndPort address) {
    try (Jedis server = new Jedis(address, client.clientConfig())) {
      return server
          .info("replication")
          .lines()
          .filter(line -> line.startsWith("master_replid:"))
          .findFirst();
    } catch (JedisException e) {
      // The exception quotes the host, which may be a mistyped URL with a password.
      log.debug("Cannot query the replication ID of a server: {}", e.getClass().getName());
      return Optional.empty();
    }
  }
}
