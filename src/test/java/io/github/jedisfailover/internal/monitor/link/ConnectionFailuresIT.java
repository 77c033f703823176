package io.github.jedisfailover.internal.monitor.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import ch.qos.logback.classic.Level;
import io.github.jedisfailover.internal.base.runtime.DaemonThreads;
import io.github.jedisfailover.internal.monitor.core.message.CoreInput.LinkDown;
import io.github.jedisfailover.internal.monitor.core.message.CoreInput.LinkDown.Sign;
import io.github.jedisfailover.internal.monitor.core.message.Target;
import io.github.jedisfailover.internal.monitor.election.message.ElectionAction;
import io.github.jedisfailover.internal.monitor.election.message.ElectionInput;
import io.github.jedisfailover.internal.monitor.election.register.ElectionChannels;
import io.github.jedisfailover.testing.Access;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.LogLines;
import io.github.jedisfailover.testsupport.TlsAccess;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.SocketException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.JedisClientConfig;

/** Checks which failures of a monitor's connections count as evidence about the node. */
class ConnectionFailuresIT {
  private final DaemonThreads threads = new DaemonThreads("failures");
  private final List<Object> inputs = new CopyOnWriteArrayList<>();
  @TempDir Path directory;
  private NodeLink link;

  @AfterEach
  void close() {
    if (link != null) {
      link.close();
    }
    threads.close();
  }

  @Test
  void aThrowingProviderLeaksNoSocketAndIsNoEvidence() {
    AtomicInteger calls = new AtomicInteger();
    try (RedisServers servers = RedisServers.open();
        LogLines log = LogLines.from(Level.WARN)) {
      RedisNode node = servers.start();
      open(
          node,
          DefaultJedisClientConfig.builder()
              .credentialsProvider(
                  () -> {
                    throw new UncheckedIOException(
                        "The secret store is down",
                        calls.incrementAndGet() % 2 == 0
                            ? new ConnectException("Connection refused")
                            : new SocketException("Connection reset"));
                  })
              .build());
      await().until(() -> calls.get() >= 30);

      // Waiting for this count would let the garbage collector close leaked sockets.
      assertThat(Integer.parseInt(node.info("clients").get("connected_clients"))).isLessThan(10);
      assertThat(losses())
          .isNotEmpty()
          .allMatch(loss -> loss.sign() == Sign.NONE && loss.reason().contains("secret store"));
      await()
          .until(
              () -> log.with(node.address() + " because of an exception in this JVM").size() == 1);
    }
  }

  @ParameterizedTest(name = "TLS: {0}")
  @ValueSource(booleans = {false, true})
  void anExitDuringTheLoginIsAClose(boolean tls) {
    try (RedisServers servers = servers(tls)) {
      RedisNode node = servers.start();
      node.freeze();
      open(node, servers.access().client().build());
      await().until(() -> awaitsReply(node));

      node.kill();

      await().until(() -> losses().anyMatch(loss -> loss.sign() == Sign.REFUSED));
      assertThat(losses().map(LinkDown::sign)).contains(Sign.CLOSED);
    }
  }

  @ParameterizedTest(name = "TLS: {0}")
  @ValueSource(booleans = {false, true})
  void aSubscriptionIsClosedByClientKillAndByAnExit(boolean tls) {
    try (RedisServers servers = servers(tls);
        ElectionLinks links =
            new ElectionLinks(
                threads,
                LinkAccess.ofApplication(servers.access().client().build()),
                List.of("heartbeats"),
                true,
                inputs::add)) {
      RedisNode node = servers.start();
      links.carryOut(new ElectionAction.Subscribe(Set.of(node.address())));
      await().until(() -> inputs.size() == 1);
      node.command("CLIENT", "KILL", "TYPE", "pubsub");
      await().until(() -> inputs.size() == 3);
      node.kill();
      await().until(() -> inputs.size() == 4);

      ElectionInput open = new ElectionInput.Subscribed(node.address(), "");
      ElectionInput closed = new ElectionInput.SubscriptionLost(node.address(), true);
      assertThat(inputs).containsExactly(open, closed, open, closed);
    }
  }

  @Test
  void aCloseForAMissingPasswordIsARejection() {
    LinkAccess anonymous = LinkAccess.ofApplication(DefaultJedisClientConfig.builder().build());
    try (RedisServers servers = servers(false);
        ElectionLinks links =
            new ElectionLinks(threads, anonymous, List.of(), false, inputs::add)) {
      links.carryOut(new ElectionAction.Connect(1, servers.start().address()));
      // Redis closes an unauthenticated connection at a command of more than ten words.
      List<String> ping = List.of("PING");
      links.carryOut(
          new ElectionAction.Send(1, List.of(ping, ElectionChannels.COUNT_SUBSCRIBERS, ping)));
      await().until(() -> !inputs.isEmpty());

      assertThat(inputs)
          .containsExactly(
              new ElectionInput.LinkLost(1, "NOAUTH Authentication required.", Sign.REJECTED));
    }
  }

  private RedisServers servers(boolean tls) {
    String missing = tls ? TlsAccess.missing() : "";
    assumeTrue(missing.isEmpty(), missing);
    return RedisServers.open(
        tls ? TlsAccess.create(directory, "ip:127.0.0.1") : Access.password("secret"));
  }

  private void open(RedisNode node, JedisClientConfig config) {
    link =
        NodeLink.open(
            threads,
            "b".repeat(40),
            new Target.Redis("orders", node.address()),
            LinkAccess.ofApplication(config),
            LinkTiming.forNode(30_000),
            inputs::add);
  }

  private Stream<LinkDown> losses() {
    return inputs.stream().filter(LinkDown.class::isInstance).map(LinkDown.class::cast);
  }

  private static boolean awaitsReply(RedisNode node) {
    return Thread.getAllStackTraces().entrySet().stream()
        .filter(thread -> thread.getKey().getName().endsWith(node.address() + "-cmd"))
        .flatMap(thread -> Stream.of(thread.getValue()))
        .anyMatch(frame -> frame.toString().contains("SocketInputStream.read"));
  }
}
