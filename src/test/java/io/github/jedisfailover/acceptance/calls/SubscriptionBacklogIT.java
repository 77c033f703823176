package io.github.jedisfailover.acceptance.calls;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.Callers;
import io.github.jedisfailover.acceptance.fixture.HandFedSource;
import io.github.jedisfailover.event.FailoverEvent;
import io.github.jedisfailover.event.FailoverListener;
import io.github.jedisfailover.event.GapListener;
import io.github.jedisfailover.exceptions.OutcomeUnknownException;
import io.github.jedisfailover.integration.spring.FailoverConnectionFactory;
import io.github.jedisfailover.testing.Access;
import io.github.jedisfailover.testing.Readiness;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.TlsAccess;
import io.github.jedisfailover.testsupport.Waits;
import io.github.jedisfailover.topology.NodeAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.core.task.SimpleAsyncTaskExecutor;
import org.springframework.data.redis.listener.ChannelTopic;
import org.springframework.data.redis.listener.RedisMessageListenerContainer;
import redis.clients.jedis.JedisPubSub;
import redis.clients.jedis.RedisProtocol;

/** Checks that a slow listener receives the messages that arrived before its connection closed. */
@Tag("client")
class SubscriptionBacklogIT {
  /** More than Jedis' buffer and a TLS record hold, and less than a socket holds. */
  private static final int BURST = 300;

  private static final Duration POLL = Duration.ofMillis(2);

  @TempDir static Path certificates;
  private static Access encrypted;

  private final Callers callers = new Callers();
  private final SlowListener listener = new SlowListener();
  private final Queue<Integer> cuts = new ConcurrentLinkedQueue<>();
  private RedisServers servers;
  private HandFedSource source;
  private RedisNode first;
  private RedisFailoverClient client;
  private Future<?> running;

  /** Needs a permit to return from each message. */
  private static final class SlowListener extends JedisPubSub implements GapListener {
    final Queue<String> events = new ConcurrentLinkedQueue<>();
    final Semaphore permits = new Semaphore(0);
    volatile long gapBegan;

    @Override
    public void onMessage(String channel, String message) {
      events.add(message.strip());
      permits.acquireUninterruptibly();
    }

    @Override
    public void onPMessage(String pattern, String channel, String message) {
      onMessage(channel, message);
    }

    @Override
    public void onUnsubscribe(String channel, int count) {
      events.add("left " + channel);
    }

    @Override
    public void onPong(String word) {
      events.add(word);
    }

    @Override
    public void onGap(Duration atMost) {
      gapBegan = System.nanoTime() - atMost.toNanos();
      events.add("gap");
    }

    void catchUp() {
      permits.release(10_000_000);
    }

    void awaitEvent(String event) {
      await().until(() -> events.contains(event));
    }
  }

  @AfterEach
  void close() {
    listener.catchUp();
    if (client != null) {
      client.close();
    }
    callers.close();
    if (servers != null) {
      servers.close();
    }
  }

  private static Access access(boolean tls) {
    if (tls && encrypted == null) {
      String missing = TlsAccess.missing();
      assumeTrue(missing.isEmpty(), missing);
      encrypted = TlsAccess.create(certificates, "ip:127.0.0.1");
    }
    return tls ? encrypted : Access.OPEN;
  }

  private RedisFailoverClient.Builder builder() {
    return RedisFailoverClient.builder()
        .startTimeout(Waits.DEFAULT)
        .callTimeout(Waits.DEFAULT)
        .listener(
            new FailoverListener() {
              @Override
              public void onConnectionsCut(FailoverEvent.ConnectionsCut event) {
                cuts.add(event.node().port());
              }
            });
  }

  private void start(RedisProtocol protocol, boolean tls) {
    servers = RedisServers.open(access(tls));
    first = servers.start("--client-output-buffer-limit", "pubsub 0 0 0");
    source = HandFedSource.of(first);
    int timeout = (int) Waits.NEVER_EXPIRES.toMillis();
    client =
        builder()
            .nodes(first.address())
            .source(source)
            .clientConfig(access(tls).client().protocol(protocol).timeoutMillis(timeout).build())
            .build();
  }

  private void subscribe(String... channels) {
    running = callers.submit(() -> client.subscribe(listener, channels));
    await().until(() -> listener.getSubscribedChannels() == channels.length);
  }

  private void startBehind(boolean tls, String... channels) {
    start(RedisProtocol.RESP3, tls);
    subscribe(channels);
    publish(first, 0, BURST);
    listener.awaitEvent("0");
  }

  private static void publish(RedisNode node, int from, int count) {
    String script = "for i=%d,%d do redis.call('PUBLISH','news',i..string.rep(' ',100)) end";
    node.command("EVAL", script.formatted(from, from + count - 1), "0");
    node.command("PING"); // The server writes to its subscribers before it reads this.
  }

  private void awaitCut(Runnable cause) {
    int before = cuts.size();
    cause.run();
    await().pollInterval(POLL).until(() -> cuts.size() > before);
  }

  /** The client must subscribe at the new master as soon as the listener returns once. */
  private RedisNode changeMaster() {
    return changeMaster(servers.start());
  }

  private RedisNode changeMaster(RedisNode next) {
    next.command("CONFIG", "RESETSTAT");
    awaitCut(() -> source.say(next));
    int before = listener.events.size();
    listener.permits.release();
    await().pollInterval(POLL).until(() -> next.calls("subscribe") + next.calls("psubscribe") > 0);
    await().pollInterval(POLL).until(() -> listener.events.size() > before);
    return next;
  }

  private static List<String> numbersThen(int count, String... more) {
    List<String> events = new ArrayList<>();
    IntStream.range(0, count).forEach(number -> events.add(String.valueOf(number)));
    events.addAll(List.of(more));
    return events;
  }

  private void assertReceived(RedisNode master, List<String> expected) {
    master.command("PUBLISH", "news", "end");
    listener.catchUp();
    listener.awaitEvent("end");
    assertThat(listener.events).containsExactlyElementsOf(expected);
  }

  @ParameterizedTest
  @CsvSource({
    "switch, RESP2, false, false", "switch, RESP3, true, true",
    "crash, RESP2, true, false", "crash, RESP3, false, true",
    "freeze, RESP2, true, true", "freeze, RESP3, false, false"
  })
  void theBacklogIsDeliveredAfterResubscribing(
      String fault, RedisProtocol protocol, boolean tls, boolean pattern) {
    start(protocol, tls);
    if (pattern) {
      callers.submit(() -> client.psubscribe(listener, "n*"));
      await().until(listener::isSubscribed);
    } else {
      subscribe("news");
    }
    publish(first, 0, BURST);
    listener.awaitEvent("0");
    if (fault.equals("crash")) {
      first.kill();
    } else if (fault.equals("freeze")) {
      first.freeze();
    }
    assertReceived(changeMaster(), numbersThen(BURST, "gap", "end"));
  }

  @Test
  void twoCutsKeepTheOrderAndReportOneGap() {
    startBehind(false, "news");
    long beforeFirstCut = System.nanoTime();
    publish(changeMaster(), BURST, BURST);
    assertReceived(changeMaster(), numbersThen(2 * BURST, "gap", "end"));
    assertThat(listener.gapBegan - beforeFirstCut).isNegative();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aPartialMessageIsDroppedAndLiesInTheGap(boolean tls) {
    startBehind(tls, "news");
    long published = System.nanoTime();
    client.publish("news", " ".repeat(24 << 20));
    first.freeze();
    listener.permits.release(10);
    listener.awaitEvent("10");
    assertReceived(changeMaster(), numbersThen(BURST, "gap", "end"));
    assertThat(listener.gapBegan - published).isNegative();
  }

  @Test
  void repeatedCutsDoNotGrowTheBacklogWithoutLimit() {
    startBehind(false, "news");
    List<RedisNode> nodes = List.of(servers.start(), first);
    int changes = 260;
    for (int i = 0; i < changes; i++) {
      publish(changeMaster(nodes.get(i % 2)), BURST + i, 1);
    }
    changeMaster();
    listener.catchUp();
    listener.awaitEvent("gap");
    int kept = listener.events.size() - 1;
    assertThat(kept).isStrictlyBetween(BURST, BURST + changes);
    assertThat(listener.events).containsExactlyElementsOf(numbersThen(kept, "gap"));
  }

  @Test
  void theGapCoversTheServersBufferAlthoughTheListenerHasEmptiedTheSocket() {
    startBehind(false, "news");
    long published = System.nanoTime();
    IntStream.range(0, 1000).forEach(i -> client.publish("news", i + " ".repeat(48 << 10)));
    first.kill();
    listener.catchUp();
    await().until(() -> source.hints.contains(first.address()));
    source.say(servers.start());
    listener.awaitEvent("gap");
    assertThat(listener.events).hasSizeBetween(BURST, BURST + 1000);
    assertThat(listener.gapBegan - published).isNegative();
  }

  @ParameterizedTest
  @ValueSource(strings = {"+ping", "-ping"})
  void theGapOfAListenerThatKeepsUpDoesNotReachBackToItsStart(String permission) {
    start(RedisProtocol.RESP2, false);
    subscribe("news");
    first.command("ACL", "SETUSER", "default", permission);
    listener.catchUp();
    long subscribed = System.nanoTime();
    first.command("CONFIG", "RESETSTAT");
    await()
        .until(
            () -> {
              first.command("PUBLISH", "news", "x");
              String pings = first.info("commandstats").getOrDefault("cmdstat_ping", "");
              return pings.matches(".*calls=[3-9].*");
            });
    source.say(servers.start());
    listener.awaitEvent("gap");
    assertThat(listener.gapBegan - subscribed).isPositive();
  }

  @Test
  void aRejectedChannelIsNotTakenForARejectedPing() {
    start(RedisProtocol.RESP2, false);
    subscribe("news");
    first.command("PUBLISH", "news", "x");
    listener.awaitEvent("x");
    first.command("ACL", "SETUSER", "default", "-subscribe");
    first.freeze();
    listener.subscribe("secret");
    callers.stayBlocked(running);
    listener.catchUp();
    callers.stayBlocked(running);
    first.thaw();
    assertThatThrownBy(() -> Waits.resultOf(running)).hasMessageContaining("NOPERM");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void commandsThatCannotBeSentAreAnsweredAfterTheBacklog(boolean tls) {
    startBehind(tls, "news", "other");
    first.kill();
    listener.ping("one");
    listener.ping("two");
    listener.unsubscribe("other");
    source.say(servers.start());
    listener.catchUp();
    listener.awaitEvent("gap");
    assertThat(listener.events)
        .containsExactlyElementsOf(numbersThen(BURST, "one", "two", "left other", "gap"));
  }

  @Test
  void repliesInTheBacklogAreNotReportedTwice() {
    startBehind(false, "news", "other");
    listener.unsubscribe("other");
    listener.ping("pong");
    await().until(() -> first.calls("unsubscribe") > 0);
    assertReceived(changeMaster(), numbersThen(BURST, "left other", "pong", "gap", "end"));
  }

  @Test
  void theBacklogIsDeliveredWithoutAMaster() {
    startBehind(false, "news");
    awaitCut(() -> source.say(List.of()));
    listener.catchUp();
    listener.awaitEvent(String.valueOf(BURST - 1));
    assertThat(listener.events).containsExactlyElementsOf(numbersThen(BURST));
  }

  @Test
  void unsubscribingTakesEffectAfterTheBacklogAsInJedis() throws Exception {
    startBehind(false, "news");
    awaitCut(() -> source.say(List.of()));
    listener.unsubscribe();
    listener.catchUp();
    Waits.resultOf(running);
    assertThat(listener.events).containsExactlyElementsOf(numbersThen(BURST, "left news"));
  }

  @Test
  void closingTheClientDiscardsTheBacklog() throws Exception {
    startBehind(false, "news");
    changeMaster();
    client.close();
    listener.catchUp();
    Waits.resultOf(running);
    assertThat(listener.events).containsExactly("0", "1", "left news");
  }

  @Test
  void springsContainerGetsTheBacklogAndNothingTwiceInASwitchover() throws Exception {
    servers = RedisServers.open();
    RedisGroup group = servers.group(2);
    first = group.master();
    client =
        builder()
            .nodes(
                group.nodes().stream()
                    .map(node -> new NodeAddress("localhost", node.port()))
                    .toArray(NodeAddress[]::new))
            .build();
    Readiness.await(group, client);
    RedisMessageListenerContainer container = slowContainer();
    try {
      publish(first, 0, BURST);
      listener.awaitEvent("0");
      AtomicBoolean publishing = new AtomicBoolean(true);
      Future<?> publisher = callers.submit(() -> publishWhile(publishing));
      cuts.clear();
      client.switchover();
      RedisNode next = group.awaitMasterOtherThan(first);
      await().until(() -> cuts.contains(first.port()));
      listener.permits.release();
      await().until(() -> next.command("PUBSUB", "CHANNELS", "news").toString().contains("news"));
      listener.catchUp();
      publishing.set(false);
      Waits.resultOf(publisher);
      client.publish("news", "1000000");
      listener.awaitEvent("1000000");
      assertThat(listener.events).containsSequence(numbersThen(BURST)).doesNotHaveDuplicates();
      assertThat(listener.events.stream().map(Integer::valueOf)).isSorted();
    } finally {
      listener.catchUp();
      container.destroy();
    }
  }

  private RedisMessageListenerContainer slowContainer() {
    RedisMessageListenerContainer container = new RedisMessageListenerContainer();
    container.setConnectionFactory(new FailoverConnectionFactory(client));
    container.setTaskExecutor(Runnable::run);
    container.setSubscriptionExecutor(new SimpleAsyncTaskExecutor());
    container.setMaxSubscriptionRegistrationWaitingTime(Waits.DEFAULT.toMillis());
    container.addMessageListener(
        (message, pattern) -> listener.onMessage("news", new String(message.getBody(), UTF_8)),
        new ChannelTopic("news"));
    container.afterPropertiesSet();
    container.start();
    return container;
  }

  private void publishWhile(AtomicBoolean publishing) {
    AtomicInteger number = new AtomicInteger(BURST);
    await()
        .pollInterval(POLL)
        .atMost(Waits.NEVER_EXPIRES)
        .ignoreExceptionsInstanceOf(OutcomeUnknownException.class)
        .until(
            () -> {
              client.publish("news", String.valueOf(number.getAndIncrement()));
              return !publishing.get();
            });
  }
}
