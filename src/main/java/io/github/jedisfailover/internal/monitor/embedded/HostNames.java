package io.github.jedisfailover.internal.monitor.embedded;

import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** What this host calls itself and others; a seam for tests. */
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

  /** The addresses of all its interfaces. */
  List<InetAddress> own();

  /** Empty if nobody knows the name. */
  List<InetAddress> lookUp(String host);

  /** Whether this host itself is behind the address. */
  default boolean isOwn(InetAddress address) {
    return address.isLoopbackAddress() || own().contains(address);
  }

  /** Whether the name leads to this host alone, wherever it is asked: false if it is unknown. */
  default boolean isLoopback(String host) {
    List<InetAddress> found = lookUp(host);
    return !found.isEmpty() && found.stream().allMatch(InetAddress::isLoopbackAddress);
  }
}
