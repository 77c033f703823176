package io.github.jedisfailover.topology;

import java.util.Locale;
import java.util.Objects;
import java.util.regex.Pattern;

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
  /** A name without the separators of a connection string, or the form of an IPv6 address. */
  private static final Pattern HOST =
      Pattern.compile("[^:=/?#&;%]+|(?:\\p{XDigit}{0,4}:){2,8}[\\p{XDigit}.]*(?:%[^:]+)?");

  private static final Pattern PORT = Pattern.compile("[+-]?\\d{1,9}");

  /**
   * Checks the parts.
   *
   * @param host host name or IP address
   * @param port TCP port
   * @throws IllegalArgumentException if the host is blank or contains a space, a comma or an at
   *     sign, or if the port is outside 1 to 65535
   */
  public NodeAddress {
    Objects.requireNonNull(host, "host");
    host = Ipv6Text.shortest(host.trim().toLowerCase(Locale.ROOT));
    if (host.isEmpty() || host.chars().anyMatch(c -> c <= ' ' || c == ',' || c == '@')) {
      throw new IllegalArgumentException(
          "host must be a name or an IP address without spaces, commas or @");
    }
    if (port < 1 || port > 65535) {
      throw new IllegalArgumentException("port must be 1..65535");
    }
  }

  /**
   * Reads {@code host:port} or {@code [ipv6]:port}.
   *
   * @param text the address
   * @return the parsed address
   * @throws IllegalArgumentException if the text has no port or a part is invalid. The message
   *     never repeats the text, which may contain a password.
   */
  public static NodeAddress parse(String text) {
    Objects.requireNonNull(text, "address");
    if (text.contains("://") || text.contains("@")) {
      throw new IllegalArgumentException(
          "address must be host:port, not a URL. Remove everything except the host and port. User, password and TLS are separate settings");
    }
    int colon = text.lastIndexOf(':');
    String host = text.substring(0, Math.max(0, colon)).trim();
    if (host.startsWith("[") && host.endsWith("]")) {
      host = host.substring(1, host.length() - 1);
    }
    if (!HOST.matcher(host).matches()) {
      throw new IllegalArgumentException("address must be host:port");
    }
    String port = text.substring(colon + 1).trim();
    if (!PORT.matcher(port).matches()) {
      throw new IllegalArgumentException("address must be host:port with a numeric port");
    }
    return new NodeAddress(host, Integer.parseInt(port));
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
