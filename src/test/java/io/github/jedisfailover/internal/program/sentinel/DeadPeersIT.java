package io.github.jedisfailover.internal.program.sentinel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.github.jedisfailover.testing.Partition;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testing.ReplicatedRedis;
import io.github.jedisfailover.testsupport.TlsAccess;
import io.github.jedisfailover.topology.NodeAddress;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A monitor closes the connections of peers that vanish without closing them. */
@Tag("programs")
class DeadPeersIT {
  private static final Duration LIMIT = Duration.ofSeconds(30);
  private static final String HOST = RedisServers.LOOPBACK;
  private static final List<Path> SOCKET_TABLES =
      List.of(Path.of("/proc/net/tcp"), Path.of("/proc/net/tcp6"));

  @TempDir private Path directory;

  @ParameterizedTest(name = "TLS: {0}")
  @ValueSource(booleans = {false, true})
  void aStandaloneMonitorDropsPartitionedClientsAfterTcpKeepalive(boolean tls) throws IOException {
    String missing = Partition.missing() + TlsAccess.missing();
    assumeTrue(missing.isEmpty(), missing);
    TlsAccess access = TlsAccess.create(directory, "ip:" + HOST);
    Optional<TlsAccess> secured = Optional.of(access).filter(any -> tls);
    try (RedisServers servers = RedisServers.open()) {
      int plainPort = servers.ports().any(HOST);
      int tlsPort = servers.ports().any(HOST);
      int port = tls ? tlsPort : plainPort;
      List<String> lines =
          List.of(
              "tcp-keepalive 1",
              "tls-port " + tlsPort,
              "tls-cert-file " + access.certificate(),
              "tls-key-file " + access.key(),
              "tls-ca-cert-file " + access.certificate());
      try (SentinelMember member =
          new SentinelMember(plainPort, directory, servers.start(), lines)) {
        member.start(SentinelProgram.ours()).awaitPong();
        try (Socket caller = connect(secured, port);
            Socket subscriber = connect(secured, port);
            Partition partition = Partition.open()) {
          send(caller, "CLIENT SETNAME vanishes");
          send(subscriber, "CLIENT SETNAME vanishes\r\nSUBSCRIBE nothing");
          await().atMost(LIMIT).until(() -> vanishing(plainPort) == 2);

          for (Socket client : List.of(caller, subscriber)) {
            // The system sends no probes while a reply is unacknowledged.
            await().atMost(LIMIT).until(() -> secondsToProbe(client).isPresent());
            partition.around(new NodeAddress(HOST, client.getLocalPort()));
          }

          await().atMost(LIMIT).until(() -> vanishing(plainPort) == 0);
        }
      }
    }
  }

  @Test
  void anEmbeddedMonitorProbesAnIdleClientWithinAMinute() throws IOException {
    assumeTrue(Files.exists(SOCKET_TABLES.get(0)), "needs Linux");
    try (ReplicatedRedis redis = ReplicatedRedis.start();
        Socket client = connect(Optional.empty(), redis.monitorAddresses().get(0).port())) {
      send(client, "PING");

      long seconds =
          await().atMost(LIMIT).until(() -> secondsToProbe(client), Optional::isPresent).get();

      assertThat(seconds).isLessThanOrEqualTo(60);
    }
  }

  private static Socket connect(Optional<TlsAccess> tls, int port) throws IOException {
    Socket socket =
        tls.isPresent()
            ? tls.get().both().getSocketFactory().createSocket(HOST, port)
            : new Socket(HOST, port);
    socket.setSoTimeout((int) LIMIT.toMillis());
    return socket;
  }

  /** Returns when the reply begins to arrive. */
  private static void send(Socket socket, String request) throws IOException {
    socket.getOutputStream().write((request + "\r\n").getBytes(StandardCharsets.US_ASCII));
    assertThat(socket.getInputStream().read()).isEqualTo('+');
  }

  private static long vanishing(int port) {
    return SentinelProgram.ask(port, "CLIENT LIST")
        .lines()
        .filter(line -> line.contains(" name=vanishes "))
        .count();
  }

  /** The keep-alive timer at the monitor's end; empty while another timer runs, or none. */
  private static Optional<Long> secondsToProbe(Socket client) throws IOException {
    List<String> sockets = new ArrayList<>();
    for (Path table : SOCKET_TABLES) {
      if (Files.exists(table)) {
        sockets.addAll(Files.readAllLines(table));
      }
    }
    return sockets.stream()
        .map(line -> line.strip().split(" +"))
        .filter(columns -> columns[1].endsWith(":%04X".formatted(client.getPort())))
        .filter(columns -> columns[2].endsWith(":%04X".formatted(client.getLocalPort())))
        .filter(columns -> columns[5].startsWith("02:"))
        .map(columns -> Long.parseLong(columns[5].substring(3), 16) / 100)
        .findFirst();
  }
}
