package io.github.jedisfailover.internal.monitor.listener;

import io.github.jedisfailover.config.ListenerConfig;
import io.github.jedisfailover.internal.monitor.listener.ListenerSockets.Door;
import io.github.jedisfailover.internal.monitor.listener.acl.AclUser;
import io.github.jedisfailover.internal.monitor.listener.acl.Users;
import io.github.jedisfailover.topology.NodeAddress;
import java.net.InetAddress;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Finds the addresses on which another host can control a monitor without authentication. */
@NullMarked
final class PortExposure {
  /** Commands that change a monitor's state, or grant the permission to do so. */
  private static final List<String> CONTROL_COMMANDS =
      List.of(
          "acl|setuser",
          "publish",
          "sentinel",
          "sentinel|config",
          "sentinel|debug",
          "sentinel|failover",
          "sentinel|is-master-down-by-addr",
          "sentinel|monitor",
          "sentinel|remove",
          "sentinel|reset",
          "sentinel|set",
          "sentinel|simulate-failure",
          "shutdown");

  private PortExposure() {}

  /** The unprotected addresses as {@code host:port}; empty if there are none. */
  static List<String> unprotected(List<Door> doors, ListenerConfig config, Users users) {
    if (ProtectedMode.isActive(config, users)
        || users.all().stream().noneMatch(PortExposure::isOpen)) {
      return List.of();
    }
    return doors.stream()
        .filter(door -> !door.server().getInetAddress().isLoopbackAddress())
        .filter(door -> door.tls().filter(tls -> tls.parameters().getNeedClientAuth()).isEmpty())
        .map(PortExposure::address)
        .toList();
  }

  /** A read-only user without a password is deliberate, and cannot do harm. */
  private static boolean isOpen(AclUser user) {
    return user.enabled()
        && user.nopass()
        && !Collections.disjoint(user.commands().allowed(), CONTROL_COMMANDS);
  }

  private static String address(Door door) {
    InetAddress bound = door.server().getInetAddress();
    String host = bound.isAnyLocalAddress() ? "0.0.0.0" : bound.getHostAddress();
    return new NodeAddress(host, door.server().getLocalPort()).toString();
  }
}
