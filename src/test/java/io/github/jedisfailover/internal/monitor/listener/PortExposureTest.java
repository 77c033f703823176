package io.github.jedisfailover.internal.monitor.listener;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import io.github.jedisfailover.config.ListenerConfig;
import io.github.jedisfailover.internal.base.connection.TlsSide;
import io.github.jedisfailover.internal.base.runtime.DaemonThreads;
import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.monitor.listener.ListenerSockets.Door;
import io.github.jedisfailover.testsupport.LogLines;
import io.github.jedisfailover.topology.NodeAddress;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Every socket here is bound to the loopback interface and only reports another address. */
class PortExposureTest {
  private static final String WILDCARD = "0.0.0.0";

  private final List<Door> opened = new ArrayList<>();

  @AfterEach
  void closeSockets() {
    ListenerSockets.of(opened).close();
  }

  @ParameterizedTest
  @CsvSource({
    "0.0.0.0, 0.0.0.0:26379",
    "::, 0.0.0.0:26379",
    "10.0.0.1, 10.0.0.1:26379",
    "fd00::1, [fd00::1]:26379"
  })
  void reportsWildcardAndExternalAddresses(String host, String shown) throws IOException {
    assertThat(unprotected(ListenerConfig.builder(), plain(host))).containsExactly(shown);
  }

  @Test
  void loopbackAddressesAreNotExposed() throws IOException {
    Door[] doors = {plain("127.0.0.1"), plain("127.0.1.1"), plain("::1")};
    assertThat(unprotected(ListenerConfig.builder(), doors)).isEmpty();
  }

  @Test
  void aPasswordOrProtectedModeProtects() throws IOException {
    Door door = plain(WILDCARD);
    assertThat(unprotected(ListenerConfig.builder().requirePass("secret"), door)).isEmpty();
    assertThat(unprotected(ListenerConfig.builder().protectedMode(true), door)).isEmpty();
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '~',
      textBlock =
          """
          default on >secret +@all ~ false
          default off nopass +@all; admin on >secret +@all ~ false
          default on nopass +ping +sentinel|masters +subscribe; admin on >secret +@all ~ false
          default off; admin off nopass +@all ~ false
          admin on >secret +@all ~ true
          default off; admin on nopass +@all ~ true
          default on nopass +sentinel|failover ~ true
          default on nopass +publish &* ~ true
          """)
  void aUserWithoutPasswordCountsIfItCanControlTheMonitor(String users, boolean exposed)
      throws IOException {
    ListenerConfig.Builder config = ListenerConfig.builder().users(users.split("; "));
    assertThat(unprotected(config, plain(WILDCARD))).hasSize(exposed ? 1 : 0);
  }

  @Test
  void protectedModeEndsWhenTheDefaultUserHasAPassword() throws IOException {
    ListenerConfig.Builder config =
        ListenerConfig.builder()
            .protectedMode(true)
            .requirePass("s")
            .users("admin on nopass +@all");
    assertThat(unprotected(config, plain(WILDCARD))).hasSize(1);
  }

  @Test
  void requiredClientCertificatesProtectOnlyTheTlsPort() throws Exception {
    SSLParameters required = new SSLParameters();
    required.setNeedClientAuth(true);
    SSLParameters optional = new SSLParameters();
    optional.setWantClientAuth(true);
    Door mutual = door(WILDCARD, 1, Optional.of(new TlsSide(SSLContext.getDefault(), required)));
    Door oneWay = door(WILDCARD, 2, Optional.of(new TlsSide(SSLContext.getDefault(), optional)));

    assertThat(unprotected(ListenerConfig.builder(), mutual, oneWay, plain(WILDCARD)))
        .containsExactly("0.0.0.0:2", "0.0.0.0:26379");
  }

  @Test
  void theListenerWarnsOnceForAllAddresses() throws IOException {
    assertThat(warningsAtStart(plain("10.0.0.1"), plain("127.0.0.1"), plain("10.0.0.2")))
        .singleElement()
        .asString()
        .contains("without a password on 10.0.0.1:26379, 10.0.0.2:26379. ", "force a failover")
        .contains("'listener.requirePass'", "'requirepass' in sentinel.conf");
    assertThat(warningsAtStart(plain("127.0.0.1"))).isEmpty();
  }

  private static List<String> warningsAtStart(Door... doors) {
    MonotonicClock clock = MonotonicClock.SYSTEM;
    ListenerSetup setup =
        new ListenerSetup(
            new NodeAddress("127.0.0.1", 26379),
            ListenerConfig.DEFAULT,
            ListenerSockets.of(List.of(doors)),
            ListenerAccess.of(ListenerConfig.DEFAULT, clock),
            ListenerFacts.ofApplication(Optional::empty, name -> false),
            0);
    try (LogLines log = LogLines.from(Level.WARN);
        DaemonThreads threads = new DaemonThreads("exposure");
        RespListener listener = new RespListener(setup, null, threads, clock, "id")) {
      listener.start();
      return log.with("[exposure]");
    }
  }

  private static List<String> unprotected(ListenerConfig.Builder builder, Door... doors) {
    ListenerConfig config = builder.build();
    return PortExposure.unprotected(
        List.of(doors), config, ListenerAccess.of(config, MonotonicClock.SYSTEM).users());
  }

  private Door plain(String host) throws IOException {
    return door(host, 26379, Optional.empty());
  }

  private Door door(String host, int port, Optional<TlsSide> tls) throws IOException {
    InetAddress reported = InetAddress.getByName(host);
    ServerSocket socket =
        new ServerSocket(0, 1, InetAddress.getLoopbackAddress()) {
          @Override
          public InetAddress getInetAddress() {
            return reported;
          }

          @Override
          public int getLocalPort() {
            return port;
          }
        };
    Door door = new Door(socket, tls);
    opened.add(door);
    return door;
  }
}
