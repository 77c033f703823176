package io.github.jedisfailover.comparison;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.config.ElectionMode;
import io.github.jedisfailover.health.HealthStatus;
import io.github.jedisfailover.internal.testkit.Await;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** Counts the commands that each node runs while clients with node election are idle. */
final class IdleCommands {
  private static final Duration PATIENCE = Duration.ofSeconds(90);
  private static final int STARTS_AT_ONCE = 10;

  private IdleCommands() {}

  /** Each client writes and reads once first. The counts include the commands of replication. */
  static void measure(
      RedisServers servers, Map<String, String> settings, int count, int settleSeconds, int seconds)
      throws InterruptedException {
    RedisGroup group = servers.group(Fleet.NODES - 1);
    List<RedisFailoverClient> clients = new CopyOnWriteArrayList<>();
    try {
      start(group, settings, 0, clients);
      // Most of a start is spent waiting for new threads, so the other clients start in batches.
      while (clients.size() < count) {
        CompletableFuture.allOf(
                IntStream.range(clients.size(), Math.min(count, clients.size() + STARTS_AT_ONCE))
                    .mapToObj(
                        number ->
                            CompletableFuture.runAsync(
                                () -> start(group, settings, number, clients),
                                task -> new Thread(task).start()))
                    .toArray(CompletableFuture<?>[]::new))
            .join();
      }
      Await.until("healthy clients", PATIENCE, () -> countUp(clients) == count, group::describe);
      TimeUnit.SECONDS.sleep(settleSeconds);
      group.nodes().forEach(node -> node.command("CONFIG", "RESETSTAT"));
      TimeUnit.SECONDS.sleep(seconds);
      System.out.printf("%nCommands per second with %d idle clients, over %d s%n", count, seconds);
      Map<RedisNode, Map<String, String>> stats = new LinkedHashMap<>();
      group.nodes().forEach(node -> stats.put(node, node.info("commandstats")));
      stats.forEach((node, calls) -> print(node.role(), calls, seconds));
      System.out.printf("%d clients are healthy afterwards.%n", countUp(clients));
    } finally {
      clients.forEach(RedisFailoverClient::close);
      group.nodes().forEach(RedisNode::close);
    }
  }

  private static void start(
      RedisGroup group,
      Map<String, String> settings,
      int number,
      List<RedisFailoverClient> clients) {
    RedisFailoverClient client =
        RedisFailoverClient.builder()
            .clientName("idle-" + number)
            .nodes(group.addresses())
            .election(ElectionMode.NODES)
            .settings(settings)
            .startTimeout(PATIENCE)
            .build();
    clients.add(client);
    client.set("key", "value");
    client.get("key");
  }

  private static long countUp(List<RedisFailoverClient> clients) {
    return clients.stream().filter(client -> client.health().status() == HealthStatus.UP).count();
  }

  private static void print(String role, Map<String, String> stats, int seconds) {
    double total = 0;
    StringJoiner commands = new StringJoiner(", ");
    for (Map.Entry<String, String> stat : new TreeMap<>(stats).entrySet()) {
      double rate = Double.parseDouble(stat.getValue().split("[=,]")[1]) / seconds;
      total += rate;
      if (rate >= 0.1) {
        String command = stat.getKey().replace("cmdstat_", "");
        commands.add(String.format(Locale.ROOT, "%s %.1f", command, rate));
      }
    }
    System.out.printf(Locale.ROOT, "%-8s %6.1f  (%s)%n", role, total, commands);
  }
}
