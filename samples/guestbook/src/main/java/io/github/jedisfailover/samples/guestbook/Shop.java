package io.github.jedisfailover.samples.guestbook;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.config.ElectionMode;
import io.github.jedisfailover.config.RetryPolicy;
import io.github.jedisfailover.config.SideEffect;
import io.github.jedisfailover.testing.FreePorts;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testing.ReplicatedRedis;
import io.github.jedisfailover.testing.ReplicatedRedisBuilder;
import io.github.jedisfailover.topology.NodeAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * All that is behind the page: a master and two replicas, the client, the book and its visitors.
 */
final class Shop {
  private static final int SENTINEL_PORT = 26379;

  private final Story story;
  private final Tally tally;
  private final ReplicatedRedis redis;
  private final RedisFailoverClient client;
  private final Guestbook book;
  private final Ledger ledger;
  private final boolean durable;
  private final List<NodeAddress> sentinels;

  Shop(Options options) {
    durable = !options.async();
    story = new Story(options.election());
    tally = new Tally(story::callFailed);
    ReplicatedRedisBuilder builder = ReplicatedRedis.builder();
    if (!durable) {
      builder.copies(0);
    }
    redis =
        builder
            .preferredPorts(7000, SENTINEL_PORT)
            .election(options.election() ? ElectionMode.NODES : ElectionMode.VOTERS)
            .quorum(2)
            .downAfter(Duration.ofMillis(options.downAfterMillis()))
            .serverArguments("--appendonly", "yes") // a node that is started again has its data
            .listener(story.monitors())
            .start();
    try {
      sentinels = options.election() ? List.of(freeSentinelPort()) : redis.monitorAddresses();
      client = connect(options.election() ? withSentinelPort() : besideFirstVoter());
      if (options.election()) {
        redis.client().close(); // The application's client takes over the lead.
      }
      book = new Guestbook(client);
      ledger = new Ledger(client);
      Visitors.welcome(client, ledger);
    } catch (RuntimeException | Error e) {
      redis.close();
      throw e;
    }
  }

  private static NodeAddress freeSentinelPort() {
    String host = RedisServers.LOOPBACK;
    return new NodeAddress(host, new FreePorts().preferably(host, SENTINEL_PORT));
  }

  /** Takes part in node election, and reports the master to programs such as the PHP sample. */
  private RedisFailoverClient.Builder withSentinelPort() {
    return redis
        .clientBuilder()
        .settings(
            Map.of(
                "sentinelPort.listen", sentinels.get(0), "sentinelPort.peers", sentinels.get(0)));
  }

  /** In one JVM with the first monitor, as an application that is a voter. */
  private RedisFailoverClient.Builder besideFirstVoter() {
    return RedisFailoverClient.builder()
        .masterName(redis.masterName())
        .nodes(redis.group().addresses())
        .monitor(redis.monitors().get(0).monitor());
  }

  private RedisFailoverClient connect(RedisFailoverClient.Builder builder) {
    return builder
        .clientName("guestbook")
        // All that is written here can be written twice without harm.
        .retry(RetryPolicy.DEFAULT.repeating(SideEffect.LAST_WRITE_WINS))
        .settings(durable ? Map.of() : Map.of("durability", "async"))
        .metrics(tally)
        .listener(story.client())
        .build();
  }

  /** The addresses at which Sentinel clients find the master. */
  List<NodeAddress> sentinels() {
    return sentinels;
  }

  ReplicatedRedis redis() {
    return redis;
  }

  RedisFailoverClient client() {
    return client;
  }

  Guestbook book() {
    return book;
  }

  /** Where copies are counted a server waits to be told its role: its data may be old. */
  void start(RedisNode node) {
    if (durable) {
      node.start("--replicaof", "127.0.0.1", "1");
    } else {
      node.start();
    }
  }

  Picture.Kept kept() {
    return new Picture.Kept(durable, ledger.acknowledged(), ledger.lost());
  }

  Tally tally() {
    return tally;
  }

  Story story() {
    return story;
  }
}
