package io.github.jedisfailover.internal.base.text;

import io.github.jedisfailover.topology.NodeAddress;
import org.jspecify.annotations.NullMarked;

/**
 * A connection that a master lists as online, so that {@code WAIT} counts its acknowledgements. It
 * belongs to a replica or to a <em>stream reader</em>, such as a migration tool.
 *
 * @param port the announced port, which Redis does not validate
 * @param offset the acknowledged offset; 0 if it has never acknowledged
 */
@NullMarked
public record ReplicationLink(String host, long port, long offset) {
  public static ReplicationLink of(String host, String port, String offset) {
    return new ReplicationLink(
        host, Parsed.number(port).orElse(0), Parsed.number(offset).orElse(0));
  }

  public boolean hasPort() {
    return port > 0 && port <= 65_535;
  }

  public String address() {
    return Parsed.address(host, Long.toString(port))
        .map(NodeAddress::toString)
        .orElse(host + ":" + port);
  }
}
