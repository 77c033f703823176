package io.github.jedisfailover.internal.monitor.embedded;

import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Resolves host names and lists the addresses of this host. Tests replace it. */
@NullMarked
interface HostNames {
  HostNames SYSTEM =
      new HostNames() {
        @Override
        public List<InetAddress> own() {
          try {
            return NetworkInterface.networkInterfaces()
                .flatMap(NetworkInterface::inetAddresses)
                .toList();
          } catch (SocketException e) {
            throw new UncheckedIOException("Cannot read the network addresses of this host", e);
          }
        }

        @Override
        public List<InetAddress> lookUp(String host) {
          try {
            return List.of(InetAddress.getAllByName(host));
          } catch (UnknownHostException e) {
            return List.of();
          }
        }
      };

  /** Returns the addresses of all network interfaces. */
  List<InetAddress> own();

  /** Returns the addresses of a host; empty if its name does not resolve. */
  List<InetAddress> lookUp(String host);

  /** Whether the address belongs to this host. */
  default boolean isOwn(InetAddress address) {
    return address.isLoopbackAddress() || own().contains(address);
  }

  /** Whether the name resolves only to loopback addresses; {@code false} if it does not resolve. */
  default boolean isLoopback(String host) {
    List<InetAddress> found = lookUp(host);
    return !found.isEmpty() && found.stream().allMatch(InetAddress::isLoopbackAddress);
  }
}
