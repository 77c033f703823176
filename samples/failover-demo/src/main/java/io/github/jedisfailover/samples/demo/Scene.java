package io.github.jedisfailover.samples.demo;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.config.ElectionMode;
import io.github.jedisfailover.testing.LocalVoter;
import io.github.jedisfailover.testing.RedisBinary;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.ReplicatedRedis;
import io.github.jedisfailover.testing.ReplicatedRedisBuilder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The tutorial's scene: a master, two replicas, one application and its monitors. */
final class Scene implements AutoCloseable {
  private static final int FIRST_NODE = 7000;
  private static final int FIRST_VOTER = 26379;
  private static final int QUORUM = 2;

  private final Screen screen;
  private final ReplicatedRedis redis;
  private final RedisFailoverClient client;

  private Scene(Screen screen, ReplicatedRedis redis, RedisFailoverClient client) {
    this.screen = screen;
    this.redis = redis;
    this.client = client;
  }

  static Scene open(Screen screen, Timeline timeline, Options options) {
    ReplicatedRedisBuilder builder = ReplicatedRedis.builder();
    if (options.async()) {
      builder.copies(0);
    }
    ReplicatedRedis redis =
        builder
            .preferredPorts(FIRST_NODE, FIRST_VOTER)
            .election(options.election() ? ElectionMode.NODES : ElectionMode.VOTERS)
            .quorum(QUORUM)
            .downAfter(Duration.ofMillis(options.downAfterMillis()))
            .listener(timeline.monitors())
            .start();
    try {
      RedisBinary server = redis.binary();
      screen.say(server.serverName() + " " + server.version() + ", " + server.origin());
      if (options.election()) {
        redis.client().close(); // The application's client takes over the lead.
        ElectionSettings.print(screen, options);
        return new Scene(screen, redis, electionClient(redis, timeline, options));
      }
      return new Scene(screen, redis, client(redis, timeline, options));
    } catch (RuntimeException | Error e) {
      redis.close();
      throw e;
    }
  }

  /** Does not use the test kit's builder, which shortens some timeouts. */
  private static RedisFailoverClient electionClient(
      ReplicatedRedis redis, Timeline timeline, Options options) {
    return RedisFailoverClient.builder()
        .nodes(redis.group().addresses())
        .settings(ElectionSettings.of(options))
        .listener(timeline.monitors())
        .listener(timeline.client())
        .build();
  }

  /** In one JVM with the first monitor, as an application that is a voter. */
  private static RedisFailoverClient client(
      ReplicatedRedis redis, Timeline timeline, Options options) {
    return RedisFailoverClient.builder()
        .masterName(redis.masterName())
        .nodes(redis.group().addresses())
        .monitor(redis.monitors().get(0).monitor())
        .clientName("demo")
        .settings(options.async() ? Map.of("durability", "async") : Map.of())
        .listener(timeline.client())
        .build();
  }

  RedisFailoverClient client() {
    return client;
  }

  RedisGroup group() {
    return redis.group();
  }

  List<RedisNode> nodes() {
    return redis.nodes();
  }

  void awaitLeader() {
    Leadership lead = Leadership.awaitElected(client);
    screen.say(
        Screen.Style.EVENT,
        "The nodes " + lead.nodes() + " have ELECTED this client as the leader.");
    screen.say("The leader watches the nodes and performs the failover. No Sentinel is running.");
  }

  /** Who is there, as the servers themselves say. */
  void printTopology() {
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("process", "address", "role", "link", "pid"));
    for (RedisNode node : redis.nodes()) {
      Map<String, String> info = node.info("replication");
      boolean master = "master".equals(info.get("role"));
      String link = master ? info.get("connected_slaves") + " replicas" : link(info);
      rows.add(
          List.of(
              "redis-server",
              node.toString(),
              master ? "master" : "replica",
              link,
              node.info("server").get("process_id")));
    }
    for (LocalVoter voter : redis.monitors()) {
      String quorum = "quorum " + QUORUM + " of " + redis.monitors().size();
      rows.add(List.of("monitor", voter.toString(), "voting", quorum, "this JVM"));
    }
    if (redis.monitors().isEmpty()) {
      String role = Leadership.of(client).isPresent() ? "leader" : "follower";
      rows.add(List.of("client", "no port", role, "-", "this JVM"));
    }
    screen.table(rows);
  }

  private static String link(Map<String, String> info) {
    return info.get("master_link_status") + " to " + info.get("master_port");
  }

  /** Closes client, monitors and servers, in this order. */
  @Override
  public void close() {
    client.close();
    redis.close();
  }
}
