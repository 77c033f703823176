package io.github.jedisfailover.internal.program.cli.init;

import io.github.jedisfailover.topology.NodeAddress;
import java.net.URI;
import java.net.URISyntaxException;
import org.jspecify.annotations.NullMarked;

/** Checks the syntax of host names and IP addresses, without DNS. */
@NullMarked
final class Hosts {
  private static final String OCTET = "(25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)";
  private static final String LABEL = "\\w([\\w-]{0,61}\\w)?";
  private static final int MAX_NAME = 253;

  private Hosts() {}

  static boolean isName(String host) {
    return host.length() <= MAX_NAME
        && host.matches(LABEL + "(\\." + LABEL + ")*\\.?")
        && !host.matches("[\\d.]+");
  }

  /** Returns the host as in a {@link NodeAddress}: in lower case, and IPv6 in its short form. */
  static String canonical(String host) {
    return new NodeAddress(host, 1).host();
  }

  static boolean isWildcard(String host) {
    return host.matches("[0.:]+");
  }

  static boolean isLoopback(String host) {
    return host.matches("localhost|::1|127\\.[\\d.]+");
  }

  static boolean isAddress(String host) {
    if (!host.matches("[\\p{XDigit}:.]+") || !host.contains(":")) {
      return host.matches(OCTET + "(\\." + OCTET + "){3}");
    }
    try {
      return new URI("//[" + host + "]").getHost() != null;
    } catch (URISyntaxException e) {
      return false;
    }
  }
}
