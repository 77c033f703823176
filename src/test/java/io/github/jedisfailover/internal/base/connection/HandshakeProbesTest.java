package io.github.jedisfailover.internal.base.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.internal.base.connection.HandshakeProbes.Result;
import io.github.jedisfailover.internal.base.runtime.DaemonThreads;
import io.github.jedisfailover.topology.NodeAddress;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.HostAndPortMapper;
import redis.clients.jedis.SslOptions;

class HandshakeProbesTest {
  private static final NodeAddress ANNOUNCED = new NodeAddress("127.0.0.1", 1);

  private final List<Result> results = new CopyOnWriteArrayList<>();

  @Test
  void theKernelAtTheMappedAddressAnswersWithoutTls() throws IOException {
    try (DaemonThreads threads = new DaemonThreads("probes")) {
      HandshakeProbes probes;
      try (ServerSocket server = new ServerSocket(0, 5, InetAddress.getByName("127.0.0.1"))) {
        probes = probes(threads, any -> new HostAndPort("127.0.0.1", server.getLocalPort()));
        probes.start(ANNOUNCED, results::add);
        await().until(() -> results.size() == 1);
      }
      probes.start(ANNOUNCED, results::add);
      await().until(() -> results.size() == 2);
    }
    assertThat(results).containsExactly(Result.CONNECTED, Result.REFUSED);
  }

  @Test
  void aMapperThatBlocksAndThrowsOccupiesFewThreadsAndYieldsNoResult() {
    AtomicInteger calls = new AtomicInteger();
    CompletableFuture<HostAndPort> mapped = new CompletableFuture<>();
    try (DaemonThreads threads = new DaemonThreads("probes")) {
      HandshakeProbes probes =
          probes(
              threads,
              any -> {
                calls.incrementAndGet();
                return mapped.join();
              });
      for (int i = 0; i < 100; i++) {
        probes.start(ANNOUNCED, results::add);
      }
      await().until(() -> calls.get() >= HandshakeProbes.MAX_PER_NODE);
      mapped.completeExceptionally(new IllegalStateException("The address is unknown"));
    }
    assertThat(calls).hasValue(HandshakeProbes.MAX_PER_NODE);
    assertThat(results).isEmpty();
  }

  @Test
  void aNameThatDoesNotResolveIsAFailedHandshake() {
    try (DaemonThreads threads = new DaemonThreads("probes")) {
      // The JVM rejects this name without a DNS query.
      probes(threads, any -> new HostAndPort("[vanished", 1)).start(ANNOUNCED, results::add);
      await().until(() -> !results.isEmpty());
    }
    assertThat(results).containsExactly(Result.FAILED);
  }

  private static HandshakeProbes probes(DaemonThreads threads, HostAndPortMapper mapper) {
    return new HandshakeProbes(
        threads,
        DefaultJedisClientConfig.builder()
            .sslOptions(SslOptions.builder().build())
            .hostAndPortMapper(mapper)
            .build());
  }
}
