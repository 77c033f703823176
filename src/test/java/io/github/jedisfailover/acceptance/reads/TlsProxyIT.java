package io.github.jedisfailover.acceptance.reads;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.FaultStage;
import io.github.jedisfailover.testsupport.TcpServer;
import io.github.jedisfailover.testsupport.TlsAccess;
import io.github.jedisfailover.topology.NodeView;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLSocketFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A proxy that terminates TLS completes handshakes also while its node hangs. */
class TlsProxyIT {
  @Test
  void aReadAfterAWriteLeavesAFrozenMaster(@TempDir Path directory) throws Exception {
    TlsAccess tls = TlsAccess.create(directory, "ip:127.0.0.1");
    SSLSocketFactory sockets = tls.both().getSocketFactory();
    try (FaultStage stage = new FaultStage();
        TcpServer master =
            new TcpServer(c -> stage.relay(sockets.createSocket(c, null, true), stage.master));
        TcpServer replica =
            new TcpServer(c -> stage.relay(sockets.createSocket(c, null, true), stage.one))) {
      stage.source.say(
          List.of(NodeView.master(master.address()), NodeView.replica(replica.address())));
      try (RedisFailoverClient redis =
          stage.client(
              b ->
                  b.settings(
                      Map.of(
                          "tls",
                          true,
                          "trustStore",
                          tls.trusted(),
                          "trustStorePassword",
                          TlsAccess.STORE_PASSWORD)))) {
        for (int i = 0; i < 50; i++) {
          redis.set("cart", "full");
          redis.uncached().get("cart");
        }
        redis.set("cart", "full");
        stage.syncReplicas();
        redis.set("cart", "full");
        stage.master.freeze();
        int connections = master.accepted();

        // The later reads run while probes connect to the proxy.
        for (int i = 0; i < 200; i++) {
          assertThat(
                  stage
                      .callers
                      .submit(() -> redis.uncached().get("cart"))
                      .get(20, TimeUnit.SECONDS))
              .isEqualTo("full");
        }
        assertThat(master.accepted() - connections)
            .as("new connections to the master")
            .isLessThan(50);
      }
    }
  }
}
