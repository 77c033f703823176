package io.github.jedisfailover.samples.guestbook;

import io.github.jedisfailover.health.HealthReport;
import io.github.jedisfailover.testing.LocalVoter;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.NodeView;
import io.github.jedisfailover.topology.TopologySnapshot;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Takes pictures of a shop, without a question to any server. For one thread. */
final class Camera {
  static final Duration INTERVAL = Duration.ofMillis(500);
  private static final int SHOTS = 120;

  private final Shop shop;
  private final Map<String, Long> before = new HashMap<>();
  private final Deque<Picture.Rates> rates = new ArrayDeque<>();
  private long lastNanos = System.nanoTime();

  Camera(Shop shop) {
    this.shop = shop;
  }

  Picture take() {
    long now = System.nanoTime();
    double seconds = Math.max(0.001, (now - lastNanos) / 1e9);
    lastNanos = now;
    shop.tally().figures().measureLag(INTERVAL);
    List<Picture.Node> nodes = shop.redis().nodes().stream().map(n -> node(n, seconds)).toList();
    long errors = shop.tally().errors();
    remember(nodes, perSecond("errors", errors, seconds));
    HealthReport health = shop.client().health();
    return new Picture(
        System.currentTimeMillis(),
        health.status().name(),
        health.reasons(),
        shop.tally().waiting(),
        errors,
        shop.kept(),
        nodes,
        monitors(),
        List.copyOf(rates),
        shop.story().moments(),
        shop.book().newest());
  }

  private void remember(List<Picture.Node> nodes, long errors) {
    rates.add(
        new Picture.Rates(
            nodes.stream().mapToLong(Picture.Node::reads).sum(),
            nodes.stream().mapToLong(Picture.Node::writes).sum(),
            errors));
    if (rates.size() > SHOTS) {
      rates.remove();
    }
  }

  private Picture.Node node(RedisNode node, double seconds) {
    NodeAddress address = node.address();
    TopologySnapshot seen = shop.client().topology().current();
    boolean master = seen.master().filter(m -> m.address().equals(address)).isPresent();
    boolean copies =
        seen.replicas().stream().anyMatch(r -> r.address().equals(address) && r.fitForReads());
    return new Picture.Node(
        node.port(),
        master ? "master" : "replica",
        process(node),
        copies && process(node).equals("running"),
        shop.tally().figures().lagBytes(address).orElse(-1),
        perSecond("reads " + address, shop.tally().reads(address), seconds),
        perSecond("writes " + address, shop.tally().writes(address), seconds));
  }

  private static String process(RedisNode node) {
    if (node.isFrozen()) {
      return "frozen";
    }
    return node.isAlive() ? "running" : "killed";
  }

  private long perSecond(String what, long count, double seconds) {
    Long last = before.put(what, count);
    return Math.round((count - (last == null ? count : last)) / seconds);
  }

  /** With node election, the only monitor is the one in the client. */
  private List<Picture.Monitor> monitors() {
    List<LocalVoter> voters = shop.redis().monitors();
    return voters.isEmpty()
        ? List.of(monitor("client", shop.client().topology().current()))
        : voters.stream()
            .map(v -> monitor("" + v.address().port(), v.view(shop.redis().masterName()).current()))
            .toList();
  }

  private static Picture.Monitor monitor(String name, TopologySnapshot seen) {
    String opinion =
        seen.master()
            .map(
                m ->
                    "Master " + m.address().port() + (m.reachable() ? " is up" : " is unreachable"))
            .orElse("No master is known");
    String silent =
        seen.replicas().stream()
            .filter(r -> !r.reachable())
            .map(r -> "; " + r.address().port() + " is unreachable")
            .collect(Collectors.joining());
    boolean content = seen.master().filter(NodeView::reachable).isPresent();
    return new Picture.Monitor(name, opinion + silent, content);
  }
}
