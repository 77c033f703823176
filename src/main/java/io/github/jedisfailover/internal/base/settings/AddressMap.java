package io.github.jedisfailover.internal.base.settings;

import java.util.Map;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.HostAndPortMapper;

/** The mapper of the setting {@code addressMap}, which runs no code of the application. */
@NullMarked
public record AddressMap(Map<HostAndPort, HostAndPort> routes) implements HostAndPortMapper {
  @Override
  public HostAndPort getHostAndPort(HostAndPort announced) {
    return routes.getOrDefault(announced, announced);
  }
}
