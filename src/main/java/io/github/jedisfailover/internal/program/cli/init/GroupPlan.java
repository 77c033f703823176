package io.github.jedisfailover.internal.program.cli.init;

import io.github.jedisfailover.internal.base.text.Shown;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * The validated options of a group. None has a character with a meaning in a script, a unit or a
 * configuration file, except the brackets of an IPv6 address, which the templates quote, and the
 * channels, which appear only in the ACL file.
 *
 * @param server {@code redis} or {@code valkey}
 * @param proxy where an HAProxy listens, if its files are wanted
 */
@NullMarked
record GroupPlan(
    String name,
    List<NodeAddress> nodes,
    String server,
    String maxmemory,
    BindAddresses bind,
    boolean tls,
    AppChannels channels,
    Optional<NodeAddress> proxy) {
  static final String APPLICATION = "application";
  static final String PROXY = "proxy";

  private static final String ETC = "/etc/jedis-failover/";
  private static final int FEWEST_NODES = 3;
  private static final int DEFAULT_PORT = 6379;
  private static final int FIRST_PORT = 1024;
  private static final int LAST_PORT = 65_535;
  private static final int HTTP_OFFSET = 3000;
  private static final long KIB = 1024;
  private static final long MIB = KIB * KIB;
  private static final long MAX_BACKLOG = 64 * MIB;
  private static final int BACKLOG_SHARE = 8;
  private static final Map<String, Long> UNITS =
      Map.of(
          "k", 1000L, "kb", KIB, "m", 1_000_000L, "mb", MIB, "g", 1_000_000_000L, "gb", KIB * MIB);

  GroupPlan {
    require(
        name.matches("[A-Za-z0-9][\\w.-]{0,63}"),
        "--name must begin with a letter or digit, and have at most 64 letters, digits, '.', '_' or '-'",
        name);
    require(
        !name.matches("server|sentinel"),
        "--name must not be server or sentinel, because the packages have units with these names",
        name);
    require(nodes.size() >= FEWEST_NODES, "--nodes must list at least three servers", nodes);
    for (NodeAddress node : nodes) {
      String host = node.host();
      require(
          Hosts.isName(host) || Hosts.isAddress(host),
          "--nodes must have host names or IP addresses",
          host);
      require(
          !Hosts.isWildcard(host), "--nodes must have addresses that clients can connect to", host);
      require(
          node.port() >= FIRST_PORT,
          "--nodes must have ports from 1024, because the servers do not run as root",
          node);
      require(Collections.frequency(nodes, node) == 1, "--nodes must list each server once", node);
    }
    require(
        maxmemory.matches("(?i)0|[1-9]\\d{6,14}b?|[1-9]\\d{3,11}kb?|[1-9]\\d{0,8}[mg]b?"),
        "--maxmemory must be 0 or a whole size from 1mb, such as 512mb or 4gb",
        maxmemory);
    proxy.ifPresent(listen -> checkProxy(listen, nodes));
  }

  private static void checkProxy(NodeAddress listen, List<NodeAddress> nodes) {
    require(Hosts.isAddress(listen.host()), "--proxy must have an IP address", listen);
    require(
        listen.port() >= FIRST_PORT,
        "--proxy must have a port from 1024, because the proxy does not run as root",
        listen);
    require(!nodes.contains(listen), "--proxy must not be the address of a node", listen);
  }

  static void require(boolean condition, String rule, Object value) {
    if (!condition) {
      throw new IllegalArgumentException(rule + Shown.was(value));
    }
  }

  /** The name of a node's directory in the output. It has no colon, which scp would misread. */
  String directory(NodeAddress node) {
    String host = node.host().replace(':', '_');
    boolean reserved = APPLICATION.equals(host) || proxy.isPresent() && PROXY.equals(host);
    return node.port() == DEFAULT_PORT && !reserved ? host : host + "+" + node.port();
  }

  /** The name of a node's units and directories, which is unique on its host. */
  String instance(NodeAddress node) {
    return node.port() == DEFAULT_PORT ? name : name + "-" + node.port();
  }

  /** Returns the templates' values for a node, in a modifiable map. */
  Map<String, String> values(NodeAddress node) {
    Map<String, String> values = new HashMap<>();
    values.put(tls ? "tls" : "plain", "");
    values.put("name", name);
    values.put("nodes", nodes.stream().map(NodeAddress::toString).collect(Collectors.joining(",")));
    values.put("hosts", nodes.stream().map(NodeAddress::host).collect(Collectors.joining(" ")));
    values.put("server", server);
    values.put("maxmemory", maxmemory);
    values.put(
        "channels", channels.rules().stream().map(" "::concat).collect(Collectors.joining()));
    values.put("backlog", backlog());
    values.put(APPLICATION, ETC + name + "-application");
    values.put("node", node.toString());
    values.put("host", node.host());
    values.put("port", String.valueOf(node.port()));
    values.put("bind", bind.server(node));
    values.put("http", new NodeAddress(bind.monitor(node), httpPort(node)).toString());
    values.put("instance", instance(node));
    values.put("etc", ETC + instance(node));
    values.put("data", "/var/lib/" + server + "-" + instance(node));
    values.put("lib", "/usr/local/lib/jedis-failover/" + instance(node));
    values.put("replacesPackage", String.valueOf(node.port() == DEFAULT_PORT));
    return values;
  }

  /** Redis counts the backlog towards {@code maxmemory}, so it gets at most an eighth. */
  private String backlog() {
    String unit = maxmemory.replaceAll("\\d", "").toLowerCase(Locale.ROOT);
    long bytes = Long.parseLong(maxmemory.replaceAll("\\D", "")) * UNITS.getOrDefault(unit, 1L);
    long size = bytes == 0 ? MAX_BACKLOG : Math.min(MAX_BACKLOG, bytes / BACKLOG_SHARE);
    return size % MIB == 0 ? size / MIB + "mb" : size / KIB + "kb";
  }

  /** Avoids the ports of the group's servers and other monitors, which may be on the same host. */
  private int httpPort(NodeAddress node) {
    List<Integer> ports = nodes.stream().map(NodeAddress::port).distinct().toList();
    Set<Integer> taken = new HashSet<>(ports);
    int http = 0;
    for (int port : ports.subList(0, ports.indexOf(node.port()) + 1)) {
      http = port + HTTP_OFFSET;
      while (http > LAST_PORT || !taken.add(http)) {
        http += http > LAST_PORT ? -2 * HTTP_OFFSET : 1;
      }
    }
    return http;
  }
}
