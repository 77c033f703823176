package io.github.jedisfailover.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class FreePortsTest {
  private static final String HOST = RedisServers.LOOPBACK;

  private final FreePorts ports = new FreePorts();

  @Test
  void anUnusedPortStaysReservedUntilItIsReleased() {
    int port = ports.any(HOST);
    assertThat(new FreePorts().preferably(HOST, port)).isNotEqualTo(port);
    ports.giveBack();
    assertThat(new FreePorts().preferably(HOST, port)).isEqualTo(port);
  }

  @Test
  void aReleasedPortIsNotAllocatedAgainSoon() {
    List<Integer> allocated = new ArrayList<>();
    for (int i = 0; i < 1_000; i++) {
      allocated.add(ports.any(HOST));
      ports.giveBack();
    }
    assertThat(allocated).doesNotHaveDuplicates();
  }

  /** The test claims the port with a UDP socket, as another JVM would. */
  @Test
  void aPortThatIsClaimedElsewhereIsNotAllocated() throws Exception {
    try (DatagramSocket other = new DatagramSocket(new InetSocketAddress(HOST, 0))) {
      assertThat(ports.preferably(HOST, other.getLocalPort())).isNotEqualTo(other.getLocalPort());
    }
  }
}
