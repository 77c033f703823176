package io.github.jedisfailover.acceptance.calls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.Callers;
import io.github.jedisfailover.acceptance.fixture.HandFedSource;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.Release;
import io.github.jedisfailover.testsupport.Waits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisPubSub;
import redis.clients.jedis.JedisShardedPubSub;
import redis.clients.jedis.RedisProtocol;

/** Checks that each subscribe and unsubscribe gets its reply, in order, also during an outage. */
class SubscriptionRepliesIT {
  private static final Duration POLL = Duration.ofMillis(2);

  private static RedisServers servers;
  private static RedisNode node;

  private final Callers callers = new Callers();
  private final HandFedSource source = HandFedSource.of(node);
  private RedisFailoverClient client;

  private static class Listener extends JedisPubSub {
    final List<String> replies = new CopyOnWriteArrayList<>();

    @Override
    public void onSubscribe(String channel, int count) {
      replies.add("+" + channel + " " + count);
    }

    @Override
    public void onUnsubscribe(String channel, int count) {
      replies.add("-" + channel + " " + count);
    }

    @Override
    public void onPSubscribe(String pattern, int count) {
      replies.add("p+" + pattern + " " + count);
    }

    @Override
    public void onPUnsubscribe(String pattern, int count) {
      replies.add("p-" + pattern + " " + count);
    }

    /** Sends a command such as {@code +a,b} or {@code p-}. */
    void send(String command) {
      String[] names =
          Arrays.stream(command.replaceFirst("p?[+-]", "").split(","))
              .filter(name -> !name.isEmpty())
              .toArray(String[]::new);
      switch (command.replaceFirst("(p?[+-]).*", "$1")) {
        case "+" -> subscribe(names);
        case "-" -> unsubscribe(names);
        case "p+" -> psubscribe(names);
        default -> punsubscribe(names);
      }
    }

    void awaitReply(String start) {
      await().pollInterval(POLL).until(() -> replies.stream().anyMatch(r -> r.startsWith(start)));
    }
  }

  @BeforeAll
  static void start() {
    servers = RedisServers.open();
    node = servers.start();
  }

  @AfterAll
  static void stop() {
    servers.close();
  }

  @AfterEach
  void close() {
    if (client != null) {
      client.close();
    }
    callers.close();
  }

  private void connect(RedisProtocol protocol) {
    client =
        RedisFailoverClient.builder()
            .nodes(node.address())
            .source(source)
            .callTimeout(Waits.NEVER_EXPIRES)
            .clientConfig(DefaultJedisClientConfig.builder().protocol(protocol).build())
            .build();
  }

  private Future<?> subscribe(Listener listener) {
    Future<?> running = callers.submit(() -> client.subscribe(listener, "news"));
    listener.awaitReply("+news");
    return running;
  }

  private void loseMaster() {
    source.say(List.of());
    await().pollInterval(POLL).until(() -> isUnused("CHANNELS"));
  }

  private static boolean isUnused(String kind) {
    return ((List<?>) node.command("PUBSUB", kind)).isEmpty();
  }

  @Test
  void changesThatNeedNoServerAreAnsweredDuringTheOutage() throws Exception {
    connect(RedisProtocol.RESP3);
    Listener listener = new Listener();
    Future<?> running = subscribe(listener);
    loseMaster();
    List.of("+a,a", "p+b*", "-a", "-unknown", "p-", "p-", "+c").forEach(listener::send);
    listener.awaitReply("p-null");
    callers.stayBlocked(running);
    assertThat(listener.replies)
        .containsExactly(
            "+news 1", "+a 2", "+a 2", "p+b* 3", "-a 2", "-unknown 2", "p-b* 1", "p-null 1");

    listener.replies.clear();
    source.say(node);
    listener.awaitReply("+c");
    assertThat(node.command("PUBLISH", "c", "text")).isEqualTo(1L);
    assertThat(listener.replies).containsExactly("+news 1", "+c 2");

    listener.replies.clear();
    loseMaster();
    List.of("+d", "-").forEach(listener::send);
    Waits.resultOf(running);
    assertThat(listener.replies).containsExactly("+d 3", "-news 2", "-c 1", "-d 0");
  }

  /** The outage begins and ends while replies are in flight. */
  @ParameterizedTest
  @EnumSource(RedisProtocol.class)
  void theRepliesAreThoseOfAnUnbrokenConnection(RedisProtocol protocol) throws Exception {
    connect(protocol);
    for (int seed = 0; seed < 10; seed++) {
      Random random = new Random(seed);
      List<String> commands = commands(random);
      int begin = random.nextInt(commands.size());
      int end = begin + random.nextInt(commands.size() - begin);
      Listener listener = new Listener();
      Future<?> running = subscribe(listener);
      commands.subList(0, begin).forEach(listener::send);
      loseMaster();
      commands.subList(begin, end).forEach(listener::send);
      source.say(node);
      commands.subList(end, commands.size()).forEach(listener::send);
      Waits.resultOf(running);

      List<String> expected = repliesOfJedis(commands);
      assertThat(listener.replies).as("seed %d", seed).containsSubsequence(expected);
      assertThat(listener.replies.size() - expected.size())
          .as("the renewal confirms at most the channel 'news' and the four others again")
          .isLessThanOrEqualTo(5);
      assertThat(listener.replies.stream().filter(reply -> reply.contains("-")))
          .containsExactlyElementsOf(expected.stream().filter(r -> r.contains("-")).toList());
    }
  }

  private static List<String> commands(Random random) {
    List<String> commands = new ArrayList<>();
    for (int i = 0; i < 20; i++) {
      commands.add(
          List.of("+", "-", "p+", "p-").get(random.nextInt(4))
              + List.of("a", "b", "a,b", "b,b").get(random.nextInt(4)));
    }
    commands.addAll(List.of("p-a,b", "-a,b", "-"));
    return commands;
  }

  private static List<String> repliesOfJedis(List<String> commands) {
    Listener listener =
        new Listener() {
          @Override
          public void onSubscribe(String channel, int count) {
            super.onSubscribe(channel, count);
            if (channel.equals("news")) {
              commands.forEach(this::send);
            }
          }
        };
    try (Jedis jedis = new Jedis(node.address().host(), node.port())) {
      jedis.subscribe(listener, "news");
    }
    return listener.replies;
  }

  @Test
  void closingTheClientAnswersEverythingAndEndsAListenerThatSubscribesAgain() throws Exception {
    connect(RedisProtocol.RESP2);
    Listener listener =
        new Listener() {
          @Override
          public void onUnsubscribe(String channel, int count) {
            super.onUnsubscribe(channel, count);
            subscribe(channel);
          }
        };
    Future<?> running = subscribe(listener);
    loseMaster();
    listener.subscribe("a");
    client.close();
    Waits.resultOf(running);
    assertThat(listener.replies).containsExactly("+news 1", "+a 2", "-news 1", "-a 0");
  }

  @Test
  void shardChannelsGetTheirRepliesToo() throws Exception {
    Release.assume7(node, "SSUBSCRIBE");
    connect(RedisProtocol.RESP3);
    List<String> replies = new CopyOnWriteArrayList<>();
    JedisShardedPubSub listener =
        new JedisShardedPubSub() {
          @Override
          public void onSSubscribe(String channel, int count) {
            replies.add("+" + channel + " " + count);
          }

          @Override
          public void onSUnsubscribe(String channel, int count) {
            replies.add("-" + channel + " " + count);
          }
        };
    Future<?> running = callers.submit(() -> client.ssubscribe(listener, "news"));
    await().until(() -> !replies.isEmpty());
    source.say(List.of());
    await().until(() -> isUnused("SHARDCHANNELS"));
    listener.ssubscribe("a");
    listener.sunsubscribe("a");
    listener.ssubscribe("b");
    listener.sunsubscribe();
    Waits.resultOf(running);
    assertThat(replies).containsExactly("+news 1", "+a 2", "-a 1", "+b 2", "-news 1", "-b 0");
  }
}
