package io.github.jedisfailover.internal.monitor.embedded;

import io.github.jedisfailover.config.MonitorConfig;
import io.github.jedisfailover.internal.base.runtime.Log;
import io.github.jedisfailover.internal.base.text.IpText;
import io.github.jedisfailover.topology.NodeAddress;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * A voter that this JVM may run.
 *
 * @param address as the list of voters has it
 * @param stateDirectory of this voter alone; empty: it remembers nothing
 */
@NullMarked
record OwnVoter(NodeAddress address, Optional<Path> stateDirectory) {
  private static final Log log = Log.of(OwnVoter.class);
  private static final List<String> EVERYWHERE = List.of("0.0.0.0"); // IPv6 too, in Java

  /**
   * The configured one, or those at this host, in the order of the list.
   *
   * @throws IllegalArgumentException if there is none
   */
  static List<OwnVoter> in(MonitorConfig config, HostNames names) {
    if (!config.listenAuto()) {
      return List.of(new OwnVoter(configured(config), config.stateDirectory()));
    }
    Map<NodeAddress, List<InetAddress>> found = new LinkedHashMap<>();
    config.voters().forEach(v -> found.put(v, names.lookUp(v.host())));
    List<NodeAddress> here =
        config.voters().stream().filter(v -> found.get(v).stream().anyMatch(names::isOwn)).toList();
    if (here.isEmpty()) {
      throw new IllegalArgumentException(noneHere(found, names));
    }
    return here.stream()
        .map(v -> new OwnVoter(v, config.stateDirectory().map(d -> own(d, v, here.size()))))
        .toList();
  }

  private static NodeAddress configured(MonitorConfig config) {
    return config
        .listen()
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    "listen must be set to auto or to one of the monitors " + config.voters()));
  }

  /** Several voters of one host have one configuration, but never one memory. */
  private static Path own(Path directory, NodeAddress voter, int voters) {
    return voters == 1
        ? directory
        : directory.resolve(voter.host().replace(':', '_') + "-" + voter.port());
  }

  private static String noneHere(Map<NodeAddress, List<InetAddress>> found, HostNames names) {
    String voters =
        found.entrySet().stream()
            .map(e -> e.getKey() + seen(e.getKey(), e.getValue()))
            .collect(Collectors.joining(", "));
    String own =
        names.own().stream()
            .filter(a -> !a.isLoopbackAddress() && !a.isLinkLocalAddress())
            .map(InetAddress::getHostAddress)
            .sorted()
            .collect(Collectors.joining(", "));
    return "listen must be the address of a monitor on this host. It is auto, but no"
        + " monitor has an address of this host. The host has the addresses ["
        + own
        + "], and the monitors are ["
        + voters
        + "]. Correct 'monitors'. If this host is behind NAT, set 'listen' to its"
        + " external address. To run this JVM without a monitor, remove 'listen' and"
        + " 'stateDirectory'.";
  }

  private static String seen(NodeAddress voter, List<InetAddress> addresses) {
    if (IpText.isIp(voter.host())) {
      return "";
    }
    return addresses.isEmpty()
        ? " (unknown host)"
        : addresses.stream()
            .map(InetAddress::getHostAddress)
            .collect(Collectors.joining(", ", " (", ")"));
  }

  /**
   * The hosts to listen on. Debian and others give a host's own name the address 127.0.1.1 in
   * {@code /etc/hosts}: there no other voter could ever connect.
   */
  List<String> listenOn(MonitorConfig config, HostNames names) {
    if (!config.listener().bind().isEmpty()) {
      return config.listener().bind();
    }
    String host = address.host();
    boolean unreachable =
        !IpText.isIp(host)
            && !host.equals("localhost")
            && names.isLoopback(host)
            && config.voters().stream().anyMatch(v -> !names.isLoopback(v.host()));
    if (!unreachable) {
      return List.of(host);
    }
    log.warn(
        "The monitor listens on all interfaces, because {} resolves to a loopback"
            + " address that other monitors cannot reach. Set 'listener.bind' to choose an"
            + " interface",
        host);
    return EVERYWHERE;
  }
}
