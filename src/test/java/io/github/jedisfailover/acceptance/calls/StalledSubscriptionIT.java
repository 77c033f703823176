package io.github.jedisfailover.acceptance.calls;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.event.GapListener;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.TcpServer;
import io.github.jedisfailover.testsupport.Waits;
import io.github.jedisfailover.topology.NodeAddress;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.JedisPubSub;

/** Checks that a subscription distinguishes a stalled master from a dead connection. */
@Tag("client")
class StalledSubscriptionIT {
  /** Five socket timeouts. */
  private static final Duration STALL = Duration.ofSeconds(5);

  private final RedisServers servers = RedisServers.open();
  private final Listener listener = new Listener();
  private TcpServer proxy;
  private volatile Socket subscriber;
  private volatile Socket dropped;

  private static final class Listener extends JedisPubSub implements GapListener {
    final List<String> events = new CopyOnWriteArrayList<>();

    @Override
    public void onMessage(String channel, String message) {
      events.add(message);
    }

    @Override
    public void onGap(Duration atMost) {
      events.add("gap");
    }
  }

  @AfterEach
  void close() {
    if (proxy != null) {
      proxy.close();
    }
    servers.close();
  }

  private static RedisFailoverClient.Builder builder() {
    return RedisFailoverClient.builder()
        .startTimeout(Waits.DEFAULT)
        .callTimeout(Waits.DEFAULT)
        .settings(Map.of("socketTimeout", "1s"));
  }

  private static RedisFailoverClient single(int port) {
    return builder().nodes(new NodeAddress("localhost", port)).build();
  }

  private Future<?> subscribe(RedisFailoverClient client) {
    FutureTask<?> running = new FutureTask<>(() -> client.subscribe(listener, "news"), null);
    new Thread(running).start();
    await().until(listener::isSubscribed);
    return running;
  }

  private void assertNoLossInAStall(RedisNode master, Future<?> running) throws IOException {
    try (Socket publisher = new Socket(master.address().host(), master.port())) {
      publisher.getOutputStream().write("PUBLISH news before\r\n".getBytes(ISO_8859_1));
      await().until(() -> listener.events.contains("before"));
      master.freeze();
      publisher.getOutputStream().write("PUBLISH news during\r\n".getBytes(ISO_8859_1));
      await().during(STALL).until(() -> !running.isDone());
      master.thaw();
      await().until(() -> listener.events.size() > 1);
      master.command("PUBLISH", "news", "after");
      await().until(() -> listener.events.contains("after") || running.isDone());
      assertThat(listener.events).containsExactly("before", "during", "after");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"election", "election at a replica", "static"})
  void aStallOfTheMasterLosesNoMessage(String mode) throws IOException {
    RedisGroup group = servers.group(2);
    RedisFailoverClient.Builder builder =
        builder()
            .subscribeByReadFrom(mode.endsWith("replica"))
            .nodes(
                group.nodes().stream()
                    .map(node -> new NodeAddress("localhost", node.port()))
                    .toArray(NodeAddress[]::new));
    try (RedisFailoverClient client =
        (mode.equals("static") ? builder.staticNodes() : builder).build()) {
      assertNoLossInAStall(group.master(), subscribe(client));
    }
  }

  @Test
  void aRejectedPingBehindTheWaitingMessagesDoesNotEndIt() throws IOException {
    RedisNode server = servers.start();
    try (RedisFailoverClient client = single(server.port())) {
      Future<?> running = subscribe(client);
      server.command("ACL", "SETUSER", "default", "-ping");
      assertNoLossInAStall(server, running);
    }
  }

  @Test
  void unsubscribingEndsItDuringAStall() throws Exception {
    RedisNode server = servers.start();
    try (RedisFailoverClient client = single(server.port())) {
      Future<?> running = subscribe(client);
      server.freeze();
      listener.unsubscribe();
      Waits.resultOf(running);
    }
  }

  @Test
  void aDeadConnectionToAHealthyMasterIsReplaced() {
    RedisNode server = servers.start();
    proxy = new TcpServer(client -> relay(client, proxy.connect(server.address())));
    try (RedisFailoverClient client = single(proxy.address().port())) {
      subscribe(client);
      dropped = subscriber;
      await().until(() -> listener.events.contains("gap"));
      server.command("PUBLISH", "news", "after");
      await().until(() -> listener.events.contains("after"));
    }
  }

  /** Discards the requests of one connection, like a firewall that has forgotten it. */
  private void relay(Socket client, Socket server) throws IOException {
    proxy.start(() -> server.getInputStream().transferTo(client.getOutputStream()));
    byte[] buffer = new byte[4096];
    int count;
    while ((count = client.getInputStream().read(buffer)) > 0) {
      if (new String(buffer, 0, count, ISO_8859_1).contains("news")) {
        subscriber = client;
      }
      if (!client.equals(dropped)) {
        server.getOutputStream().write(buffer, 0, count);
      }
    }
  }
}
