package io.github.jedisfailover.topology;

import java.util.Locale;
import java.util.Objects;

/**
 * Host and port of one Redis node or monitor, as given: nothing is resolved here.
 *
 * <p>Two addresses are equal if their ports are equal and their hosts are equal ignoring case. An
 * IPv6 address has one text here, the short one, in whichever of its forms it was given.
 *
 * @param host host name or IP address, without brackets; never blank
 * @param port TCP port, 1 to 65535
 */
public record NodeAddress(String host, int port) implements Comparable<NodeAddress> {
  /**
   * Checks the parts.
   *
   * @param host host name or IP address
   * @param port TCP port
   * @throws IllegalArgumentException if the host is blank or the port is outside 1 to 65535
   */
  public NodeAddress {
    Objects.requireNonNull(host, "host");
    host = Ipv6Text.shortest(host.trim().toLowerCase(Locale.ROOT));
    if (host.isEmpty() || host.chars().anyMatch(c -> c <= ' ' || c == ',')) {
      throw new IllegalArgumentException(
          "host must be a name or an IP address without spaces or commas, was '" + host + "'");
    }
    if (port < 1 || port > 65535) {
      throw new IllegalArgumentException("port must be 1..65535, was " + port);
    }
  }

  /**
   * Reads {@code host:port} or {@code [ipv6]:port}.
   *
   * @param text the address
   * @return the parsed address
   * @throws IllegalArgumentException if the text has no port or a part is invalid
   */
  public static NodeAddress parse(String text) {
    Objects.requireNonNull(text, "address");
    int scheme = text.indexOf("://");
    if (scheme >= 0) { // with a password in it, perhaps
      throw new IllegalArgumentException(
          "address must be host:port, not a URL. Remove "
              + text.substring(0, scheme).strip()
              + ":// and everything except the host and port. User, password and TLS are separate settings");
    }
    int colon = text.lastIndexOf(':');
    if (colon < 1) {
      throw new IllegalArgumentException("address must be host:port, was '" + text + "'");
    }
    String host = text.substring(0, colon);
    if (host.startsWith("[") && host.endsWith("]")) {
      host = host.substring(1, host.length() - 1);
    }
    try {
      return new NodeAddress(host, Integer.parseInt(text.substring(colon + 1).trim()));
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException(
          "address must be host:port with a numeric port, was '" + text + "'", e);
    }
  }

  // The generated equals and hashCode use method handles, which are slow in a new JVM.
  @Override
  public final boolean equals(Object other) {
    return other instanceof NodeAddress address
        && port == address.port
        && host.equals(address.host);
  }

  @Override
  public final int hashCode() {
    return 31 * host.hashCode() + port;
  }

  @Override
  public int compareTo(NodeAddress other) {
    int byHost = host.compareTo(other.host);
    return byHost != 0 ? byHost : Integer.compare(port, other.port);
  }

  /** {@code host:port}, or {@code [ipv6]:port} as Redis Sentinel names replicas. */
  @Override
  public String toString() {
    return host.indexOf(':') >= 0 ? "[" + host + "]:" + port : host + ":" + port;
  }
}
