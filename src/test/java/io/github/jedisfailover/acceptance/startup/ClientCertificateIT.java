package io.github.jedisfailover.acceptance.startup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import ch.qos.logback.classic.Level;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.internal.program.cli.Printed;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.LogLines;
import io.github.jedisfailover.testsupport.TlsAccess;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A server that demands a client certificate is not reported as a server that is down. */
@Tag("client")
class ClientCertificateIT {
  private static final String CAUSE = "client certificate";

  @TempDir private static Path directory;
  private static TlsAccess tls;

  @BeforeAll
  static void createCertificate() {
    assumeTrue(TlsAccess.missing().isEmpty(), TlsAccess.missing());
    tls = TlsAccess.create(directory, "ip:127.0.0.1");
  }

  @ParameterizedTest
  @ValueSource(strings = {"TLSv1.2", "TLSv1.3"})
  void eachModeAndTheCommandLineNameTheCertificate(String protocol) {
    try (RedisServers servers = RedisServers.open(tls);
        LogLines log = LogLines.from(Level.WARN)) {
      List<String> addresses = new ArrayList<>();
      for (int i = 0; i < 3; i++) {
        RedisNode node = servers.start("--tls-protocols", protocol);
        node.command("CONFIG", "SET", "tls-auth-clients", "yes");
        addresses.add(node.address().toString());
      }
      String nodes = String.join(",", addresses);
      String first = addresses.get(0);
      String monitor = "127.0.0.1:" + servers.ports().any("127.0.0.1");
      String trusted = tls.certificate().toString();

      startReports("'keyStore'", Map.of("nodes", nodes));
      // The election warns again whenever the errors suggest another cause.
      assertThat(String.join("\n", log.with("No failover is possible")))
          .doesNotContainPattern("(Broken pipe|reset by peer|alert: \\w++)(?!, possibly)");
      startReports("'keyStore'", Map.of("nodes", first));
      startReports("'keyStore'", Map.of("nodes", nodes, "staticNodes", "true"));
      startReports("'keyStore'", Map.of("nodes", first, "monitors", monitor, "listen", monitor));
      // The handshake fails before the kind of the server matters.
      startReports("'keyStore'", Map.of("sentinels", first, "sentinelTls", "true"));
      startReports(
          "'voterTls.keyStore'",
          Map.of("nodes", first, "monitors", addresses.get(1), "voterTls.trustStore", trusted));

      for (String command : List.of("status", "doctor")) {
        for (Printed printed :
            List.of(
                Printed.here(command, "--nodes", nodes, "--tls", "--trust-store", trusted),
                Printed.here(
                    command, "--sentinels", first, "--sentinel-tls", "--trust-store", trusted))) {
          assertThat(printed.toString().replaceAll("\\s+", " "))
              .contains(CAUSE, "doctor".equals(command) ? "--key-store" : "unreachable")
              .doesNotContain("Start the", "running");
        }
      }
    }
  }

  @Test
  void aMonitorThatDemandsACertificateIsRecognized() {
    try (RedisServers servers = RedisServers.open(tls)) {
      int port = servers.ports().any("127.0.0.1");
      String monitor = "127.0.0.1:" + port;
      var observer =
          Map.of(
              "nodes",
              servers.start().address().toString(),
              "monitors",
              monitor,
              "voterTls.trustStore",
              tls.certificate().toString());
      Map<String, Object> host = new HashMap<>(observer);
      host.putAll(
          Map.of(
              "tls",
              true,
              "trustStore",
              tls.certificate(),
              "listen",
              monitor,
              "listener.tls.port",
              port,
              "listener.tls.clients",
              "required"));
      tls.stores().forEach((name, value) -> host.put("listener.tls." + name, value));
      try (var client = RedisFailoverClient.builder().settings(host).build()) {
        assertThat(client.ping()).isEqualTo("PONG");
        startReports("'voterTls.keyStore'", observer);
      }
    }
  }

  /** A proxy whose server is down accepts a connection, and then closes or resets it. */
  @Test
  void aServerThatIsDownGetsNoSuchAdvice() throws IOException {
    try (RedisServers servers = RedisServers.open();
        ServerSocket closing = dropping(false);
        ServerSocket resetting = dropping(true)) {
      String nodes =
          "127.0.0.1:%d,127.0.0.1:%d,127.0.0.1:%d"
              .formatted(
                  servers.ports().any("127.0.0.1"),
                  closing.getLocalPort(),
                  resetting.getLocalPort());
      assertThat(failure(Map.of("nodes", nodes)))
          .contains("that Redis is running")
          .doesNotContain(CAUSE);
    }
  }

  private static ServerSocket dropping(boolean resets) throws IOException {
    ServerSocket port = new ServerSocket(0, 50, InetAddress.getByName("127.0.0.1"));
    new Thread(
            () -> {
              while (true) {
                try (Socket accepted = port.accept()) {
                  accepted.setSoLinger(resets, 0);
                } catch (IOException closed) {
                  return;
                }
              }
            },
            "test-proxy")
        .start();
    return port;
  }

  private static void startReports(String setting, Map<String, String> mode) {
    assertThat(failure(mode)).contains(CAUSE, setting).doesNotContain("running", "'listen'");
  }

  /** Starts again if a busy machine has not completed the checks within the start timeout. */
  private static String failure(Map<String, String> mode) {
    var builder =
        RedisFailoverClient.builder()
            .settings(mode)
            .settings(Map.of("tls", true, "trustStore", tls.certificate()))
            .startTimeout(Duration.ofSeconds(2));
    return await()
        .until(
            () -> catchThrowable(() -> builder.build().close()).getMessage(),
            message -> !message.contains("no reply") && !message.contains("timed out"));
  }
}
