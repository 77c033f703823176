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
 * Identifies a configured monitor that this JVM may run.
 *
 * @param address its address as written in the list of monitors
 * @param stateDirectory the directory of this monitor alone; empty if it saves no state
 */
@NullMarked
record OwnVoter(NodeAddress address, Optional<Path> stateDirectory) {
  private static final Log log = Log.of(OwnVoter.class);
  private static final List<String> ALL_INTERFACES = List.of("0.0.0.0"); // IPv6 too, in Java

  /**
   * Returns the monitor that {@code listen} names or, with {@code auto}, the monitors of this host
   * in the order of the list.
   *
   * @throws IllegalArgumentException if there is none
   */
  static List<OwnVoter> in(MonitorConfig config, HostNames names) {
    if (!config.listenAuto()) {
      return List.of(new OwnVoter(configured(config), config.stateDirectory()));
    }
    Map<NodeAddress, List<InetAddress>> found = new LinkedHashMap<>();
    config.voters().forEach(v -> found.put(v, names.lookUp(v.host())));
    List<NodeAddress> local =
        config.voters().stream()
            .filter(v -> found.getOrDefault(v, List.of()).stream().anyMatch(names::isOwn))
            .toList();
    if (local.isEmpty()) {
      throw new IllegalArgumentException(noLocalMonitorMessage(found, names));
    }
    return local.stream()
        .map(v -> new OwnVoter(v, config.stateDirectory().map(d -> own(d, v, local.size()))))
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

  /**
   * Several monitors of one host share their configuration, but each needs its own state directory.
   */
  private static Path own(Path directory, NodeAddress voter, int voters) {
    return voters == 1
        ? directory
        : directory.resolve(voter.host().replace(':', '_') + "-" + voter.port());
  }

  private static String noLocalMonitorMessage(
      Map<NodeAddress, List<InetAddress>> found, HostNames names) {
    String voters =
        found.entrySet().stream()
            .map(e -> e.getKey() + describeResolved(e.getKey(), e.getValue()))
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

  private static String describeResolved(NodeAddress voter, List<InetAddress> addresses) {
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
   * Returns the hosts to bind. Debian and other systems map a host's own name to 127.0.1.1 in
   * {@code /etc/hosts}, where no other monitor could connect.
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
    return ALL_INTERFACES;
  }
}
