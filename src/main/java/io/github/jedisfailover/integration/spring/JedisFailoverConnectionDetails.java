package io.github.jedisfailover.integration.spring;

import io.github.jedisfailover.config.ElectionMode;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.List;
import java.util.Optional;
import org.springframework.boot.autoconfigure.service.connection.ConnectionDetails;
import redis.clients.jedis.HostAndPortMapper;

/**
 * Where a group is, how it is followed and who may log in, when something else than the
 * configuration knows it: containers of a test, say. A bean of this type takes the place of {@code
 * jedis-failover.nodes}, {@code sentinels}, {@code monitors}, {@code listen}, {@code static-nodes}
 * and {@code address-map}, and of all users and passwords, also those of {@code spring.data.redis};
 * all other settings stay as configured.
 */
public interface JedisFailoverConnectionDetails extends ConnectionDetails {
  /**
   * Seed nodes, as they announce themselves.
   *
   * @return 1 to 100 different addresses; may be none with {@link #sentinels()}
   */
  List<NodeAddress> nodes();

  /**
   * Redis Sentinels to follow.
   *
   * @return at most 15 different addresses; none by default
   */
  default List<NodeAddress> sentinels() {
    return List.of();
  }

  /**
   * Voters to follow as an observer. With neither these nor {@link #sentinels()} nobody monitors
   * the nodes: {@code static-nodes}, unless {@link #election()} or the properties select node
   * election.
   *
   * @return at most 15 different addresses; none by default
   */
  default List<NodeAddress> monitors() {
    return List.of();
  }

  /**
   * Returns the election mode. It is ignored if there are {@link #sentinels()} or {@link
   * #monitors()}.
   *
   * @return the mode; empty by default, so that the properties decide. They select node election if
   *     they have {@code jedis-failover.nodes} or {@code uri} and no other mode, and otherwise
   *     static nodes
   */
  default Optional<ElectionMode> election() {
    return Optional.empty();
  }

  /**
   * Name of the master group.
   *
   * @return the name; empty by default: as configured
   */
  default Optional<String> masterName() {
    return Optional.empty();
  }

  /**
   * User at the nodes; needs a {@link #password()}.
   *
   * @return the name; empty by default: the default user
   */
  default Optional<String> username() {
    return Optional.empty();
  }

  /**
   * Password at the nodes.
   *
   * @return the password; empty by default: none is asked for
   */
  default Optional<String> password() {
    return Optional.empty();
  }

  /**
   * Where announced addresses are dialled.
   *
   * @return the mapper, called at each connect by many threads; empty by default: as announced
   */
  default Optional<HostAndPortMapper> addressMapper() {
    return Optional.empty();
  }
}
