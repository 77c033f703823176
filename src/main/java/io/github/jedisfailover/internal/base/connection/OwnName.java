package io.github.jedisfailover.internal.base.connection;

import io.github.jedisfailover.internal.base.startup.HostName;
import io.github.jedisfailover.internal.base.text.IpText;
import io.github.jedisfailover.topology.NodeAddress;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.UnknownHostException;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.HostAndPort;

/**
 * Corrects the lookup of this host's own name. Debian resolves that name to 127.0.1.1, but the
 * other hosts know the node by its network address.
 *
 * @param name the name of this host
 * @param resolver returns the addresses of a host, or none
 * @param source returns the address from which this host reaches a server; empty if that is on this
 *     host, or if there is no route
 */
@NullMarked
public record OwnName(
    String name,
    Function<String, List<InetAddress>> resolver,
    Function<InetSocketAddress, Optional<InetAddress>> source) {
  public static final OwnName SYSTEM =
      new OwnName(HostName.own().orElse("localhost"), OwnName::lookUp, OwnName::sourceFor);

  private static final String DEBIAN = "127.0.1.1";
  private static final Pattern LOCALHOST = Pattern.compile("(?i)(.*[.-])?localhost[46]?(\\..*)?");

  /** Like the JVM's cache of lookups, these apply to all connections of the process. */
  private static final List<Confirmation> CONFIRMED = new CopyOnWriteArrayList<>();

  private record Confirmation(BriefTalks search, HostAndPort server, InetAddress ip) {}

  /** Records the network address at which a search has found the node with this host's own name. */
  public static void confirm(BriefTalks search, NodeAddress name, InetAddress ip) {
    CONFIRMED.add(0, new Confirmation(search, new HostAndPort(name.host(), name.port()), ip));
    if (search.isClosed()) {
      forget(search); // Its client has closed during the search.
    }
  }

  /** Ends the confirmations of a search. */
  public static void forget(BriefTalks search) {
    CONFIRMED.removeIf(known -> known.search().equals(search));
  }

  /** Returns the addresses of a server; for the own name the confirmed one, while that exists. */
  static List<InetAddress> addresses(HostAndPort server) throws IOException {
    List<InetAddress> answer = List.of(InetAddress.getAllByName(server.getHost()));
    InetAddress ip =
        CONFIRMED.stream()
            .filter(known -> known.server().equals(server))
            .map(Confirmation::ip)
            .findFirst()
            .orElse(null);
    return ip != null
            && answer.stream().allMatch(InetAddress::isLoopbackAddress)
            && NetworkInterface.getByInetAddress(ip) != null
        ? List.of(ip)
        : answer;
  }

  /**
   * Returns the network addresses that may stand for a name. There are none unless it is this
   * host's own name, it resolves to loopback, and one of the nodes is remote. Another server can
   * listen there, so they are only candidates.
   */
  public List<InetAddress> networkAddresses(
      String host, List<InetAddress> answer, Collection<NodeAddress> nodes) {
    if (answer.isEmpty()
        || !answer.stream().allMatch(InetAddress::isLoopbackAddress)
        || IpText.isIp(host)
        || LOCALHOST.matcher(host).matches()
        || !isOwn(host, answer)) {
      return List.of();
    }
    for (NodeAddress node : nodes) {
      List<InetAddress> sources =
          resolver.apply(node.host()).stream()
              .filter(ip -> !ip.isLoopbackAddress())
              .flatMap(ip -> source.apply(new InetSocketAddress(ip, node.port())).stream())
              .distinct()
              .toList();
      if (!sources.isEmpty()) {
        return sources;
      }
    }
    return List.of();
  }

  /** An alias counts only on Debian's line, because tunnels and proxies share 127.0.0.1. */
  private boolean isOwn(String host, List<InetAddress> answer) {
    return host.equalsIgnoreCase(name)
        || host.equalsIgnoreCase(shortForm(name))
        || name.equalsIgnoreCase(shortForm(host))
        || answer.stream().anyMatch(ip -> DEBIAN.equals(ip.getHostAddress()))
            && !Collections.disjoint(answer, resolver.apply(name));
  }

  private static String shortForm(String host) {
    return host.replaceFirst("\\..*", "");
  }

  private static List<InetAddress> lookUp(String host) {
    try {
      return List.of(InetAddress.getAllByName(host));
    } catch (UnknownHostException e) {
      return List.of();
    }
  }

  /** Connecting a datagram socket selects a route, and sends no packet. */
  private static Optional<InetAddress> sourceFor(InetSocketAddress server) {
    try (DatagramSocket socket = new DatagramSocket()) {
      socket.connect(server);
      boolean remote = NetworkInterface.getByInetAddress(server.getAddress()) == null;
      return Optional.of(socket.getLocalAddress()).filter(ip -> remote && !ip.isAnyLocalAddress());
    } catch (IOException e) {
      return Optional.empty();
    }
  }
}
