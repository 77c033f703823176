package io.github.jedisfailover.acceptance.samples;

import static io.github.jedisfailover.docs.Manifest.at;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.Gson;
import io.github.jedisfailover.testsupport.Waits;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** An HTTP client of one instance of the Spring Boot sample. */
final class ShopClient {
  final String address;

  /** The Redis keys of the notes that the instance has acknowledged. */
  final Set<String> acknowledged = ConcurrentHashMap.newKeySet();

  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final AtomicLong lastWrite = new AtomicLong(System.nanoTime());
  private final AtomicLong longestGap = new AtomicLong();

  ShopClient(String address) {
    this.address = address;
  }

  /** Tries to write a note under a new key. */
  void write() {
    UUID key = UUID.randomUUID();
    if (send(request("/notes/" + key)
            .header("Content-Type", "text/plain")
            .PUT(HttpRequest.BodyPublishers.ofString("text")))
        .ok()) {
      long now = System.nanoTime();
      longestGap.accumulateAndGet(now - lastWrite.getAndSet(now), Math::max);
      acknowledged.add("note:" + key);
    }
  }

  /** Returns the longest time between two acknowledged writes since the last call. */
  long takeLongestGapMillis() {
    return TimeUnit.NANOSECONDS.toMillis(longestGap.getAndSet(0));
  }

  boolean serves(String path) {
    return send(request(path)).ok();
  }

  void assertHealthy() {
    Reply reply = send(request("/actuator/health/jedisFailover"));
    assertThat(reply.ok()).as(reply.text()).isTrue();
    Map<?, ?> health = new Gson().fromJson(reply.text(), Map.class);
    assertThat(health.get("status")).as(reply.text()).isEqualTo("UP");
    Map<?, ?> nodes = at(health, "details", "nodes");
    assertThat(nodes).hasSize(3);
  }

  private record Reply(boolean ok, String text) {}

  private HttpRequest.Builder request(String path) {
    // The timeout exceeds the sample's callTimeout. It ends requests to a removed container.
    return HttpRequest.newBuilder(URI.create("http://" + address + path))
        .timeout(Waits.DEFAULT.dividedBy(4));
  }

  private Reply send(HttpRequest.Builder request) {
    return http.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString())
        .thenApply(response -> new Reply(response.statusCode() == 200, response.body()))
        .exceptionally(failure -> new Reply(false, failure.toString()))
        .join();
  }
}
