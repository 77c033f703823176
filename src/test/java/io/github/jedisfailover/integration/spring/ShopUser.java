package io.github.jedisfailover.integration.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.testsupport.Waits;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * A user of the application in {@code src/migration}, whose requests alternate between two
 * instances.
 */
final class ShopUser {
  private static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  /** Two instances that share a database. */
  record Shop(String factory, boolean indexed, List<Integer> ports) {}

  private final Shop shop;
  private final String name;
  private String cookie = "";
  private int visits;
  private String offer;
  private String order;

  ShopUser(Shop shop) {
    this(shop, "");
  }

  private ShopUser(Shop shop, String prefix) {
    this.shop = shop;
    name = prefix + UUID.randomUUID();
  }

  /** Adds an entry at which the listeners pause the master's writes before they acknowledge it. */
  static void stallsTheListeners(Shop shop) {
    ShopUser user = new ShopUser(shop, "stall");
    user.get(shop.ports().get(0), "append");
    await().untilAsserted(() -> user.allReceived("entry " + user.name));
  }

  /** Waits until both instances have recovered. */
  void awaitWrites() {
    shop.ports().forEach(port -> await().untilAsserted(() -> get(port, "write")));
  }

  /** Creates a session, a cache entry and an entity. The replicas need not have any of them. */
  void arrives() {
    int first = shop.ports().get(0);
    assertThat(get(first, "setup"))
        .isEqualTo(
            shop.factory() + (shop.indexed() ? " RedisIndexed" : " Redis") + "SessionRepository");
    keepsTheSession();
    offer = get(first, "offer");
    order = get(first, "order");
    assertThat(get(first, "orders")).contains(order);
    // Lettuce writes cache entries asynchronously.
    await().until(() -> "true".equals(get(first, "cached")));
    assertThat(get(shop.ports().get(1), "offer")).as("%s", shop).isEqualTo(offer);
  }

  /**
   * Boot 3 and Boot 4 have different types for health and different auto-configurations for
   * metrics.
   */
  void seesTheLibraryInActuator() {
    int port = shop.ports().get(0);
    await().untilAsserted(() -> assertThat(get(port, "actuator/health")).contains("jedisFailover"));
    assertThat(get(port, "actuator/metrics")).contains("jedis.failover.");
  }

  void findsEverything() {
    keepsTheSession();
    for (int port : shop.ports()) {
      assertThat(get(port, "offer")).as("%s", shop).isEqualTo(offer);
      assertThat(get(port, "orders")).as("%s", shop).contains(order);
    }
  }

  private void keepsTheSession() {
    for (int port : shop.ports()) {
      assertThat(get(port, "visit")).as("visits in %s", shop).isEqualTo("" + ++visits);
      if (shop.indexed()) {
        assertThat(get(port, "sessions")).as("sessions in %s", shop).isEqualTo("1");
      }
    }
  }

  /**
   * The entry is added once. Messages are repeated, because they are lost until a listener has
   * resubscribed.
   */
  void reachesTheListeners() {
    get(shop.ports().get(0), "append");
    await()
        .untilAsserted(
            () -> {
              get(shop.ports().get(1), "publish");
              allReceived("entry " + name, "auto " + name, "message " + name);
            });
  }

  /** Logs out until both instances get the event, which is a message too. */
  void leaves() {
    List<String> events = new ArrayList<>();
    await()
        .untilAsserted(
            () -> {
              events.add("deleted " + get(shop.ports().get(0), "logout"));
              assertThat(get(shop.ports().get(1), "visit")).isEqualTo("1");
              if (shop.indexed()) {
                assertThat(events).anySatisfy(this::allReceived);
              }
            });
  }

  private void allReceived(String... lines) {
    shop.ports().forEach(port -> assertThat(get(port, "received")).as("%s", shop).contains(lines));
  }

  /**
   * Only pages that use the session send the cookie, because Spring Session saves it again after it
   * has replied.
   */
  private String get(int port, String page) {
    HttpRequest request =
        HttpRequest.newBuilder(
                URI.create("http://127.0.0.1:" + port + "/" + page + "?user=" + name))
            .header("Cookie", page.matches("visit|logout") ? cookie : "")
            .timeout(Waits.DEFAULT)
            .build();
    HttpResponse<String> response =
        HTTP.sendAsync(request, HttpResponse.BodyHandlers.ofString()).join();
    assertThat(response.statusCode()).as("/%s of %s", page, shop).isEqualTo(200);
    response.headers().firstValue("Set-Cookie").ifPresent(value -> cookie = value.split(";")[0]);
    return response.body();
  }
}
