package io.github.jedisfailover.samples.guestbook;

import io.github.jedisfailover.testing.RedisNode;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/** Carries out what the page's buttons ask for, one after the other. */
final class Orders {
  private final ExecutorService worker =
      Executors.newSingleThreadExecutor(
          work -> {
            Thread thread = new Thread(work, "guestbook-orders");
            thread.setDaemon(true);
            return thread;
          });
  private final Shop shop;

  Orders(Shop shop) {
    this.shop = shop;
  }

  private enum Order {
    KILL("kill %d (SIGKILL)", (shop, node) -> node.kill()),
    FREEZE("freeze %d (SIGSTOP)", (shop, node) -> node.freeze()),
    WAKE("wake %d (SIGCONT)", (shop, node) -> node.thaw()),
    START("restart %d", Shop::start),
    PROMOTE("make %d the master", (shop, node) -> shop.client().switchover(node.address()));

    private final String told;
    private final BiConsumer<Shop, RedisNode> work;

    Order(String told, BiConsumer<Shop, RedisNode> work) {
      this.told = told;
      this.work = work;
    }
  }

  /**
   * Takes an order; what comes of it is in the story.
   *
   * @throws IllegalArgumentException if there is no such order or node
   */
  void take(String name, int port) {
    Order order =
        Stream.of(Order.values())
            .filter(o -> o.name().equalsIgnoreCase(name))
            .findFirst()
            .orElseThrow(() -> new IllegalArgumentException("Unknown action: " + name));
    RedisNode node =
        shop.redis().nodes().stream()
            .filter(n -> n.port() == port)
            .findFirst()
            .orElseThrow(() -> new IllegalArgumentException("No node has port " + port));
    worker.execute(() -> carryOut(order, node));
  }

  private void carryOut(Order order, RedisNode node) {
    shop.story().order(order.told.formatted(node.port()));
    try {
      order.work.accept(shop, node);
    } catch (RuntimeException e) {
      shop.story().failed("The action failed: " + e.getMessage());
    }
  }
}
