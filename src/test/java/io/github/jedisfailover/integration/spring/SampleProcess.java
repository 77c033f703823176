package io.github.jedisfailover.integration.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.github.jedisfailover.docs.DocumentedCommand;
import io.github.jedisfailover.testsupport.Waits;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;

/** The sample's service in a process of its own. */
final class SampleProcess implements AutoCloseable {
  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final List<String> log = new CopyOnWriteArrayList<>();
  private final Process process;
  private final Thread reader;
  private final int port;

  /** By the command of its page. */
  SampleProcess(DocumentedCommand command, int port, Map<String, String> places)
      throws IOException {
    this.port = port;
    process =
        command.start(
            places,
            Map.of(
                "JDK_JAVA_OPTIONS",
                "-Xmx256m -XX:TieredStopAtLevel=1 -XX:+UseSerialGC",
                "SERVER_PORT",
                "" + port,
                "MANAGEMENT_ENDPOINTS_WEB_EXPOSURE_INCLUDE",
                "health,metrics,prometheus,configprops"),
            ProcessBuilder.Redirect.PIPE);
    reader = new Thread(this::read, "test-sample-output");
    reader.setDaemon(true);
    reader.start();
  }

  private void read() {
    try (BufferedReader out = process.inputReader(StandardCharsets.UTF_8)) {
      out.lines().forEach(log::add);
    } catch (IOException | UncheckedIOException e) {
      log.add("ENDED " + e.getMessage());
    }
  }

  void awaitStatus(String path, int status) {
    await(path + " answers " + status)
        .pollInterval(Duration.ofMillis(100))
        .atMost(Waits.DEFAULT.multipliedBy(3)) // Boot may have to start, beside other tests
        .untilAsserted(() -> assertThat(status(path)).as(this::log).isEqualTo(status));
  }

  /** 0 while it does not listen yet. */
  private int status(String path) throws InterruptedException {
    try {
      return get(path).statusCode();
    } catch (IOException e) {
      if (process.isAlive()) {
        return 0;
      }
      throw new UncheckedIOException(log(), e);
    }
  }

  HttpResponse<String> get(String path) throws IOException, InterruptedException {
    return http.send(request(path).GET().build(), HttpResponse.BodyHandlers.ofString());
  }

  String text(String path) throws IOException, InterruptedException {
    return get(path).body();
  }

  JsonObject json(String path) throws IOException, InterruptedException {
    return JsonParser.parseString(text(path)).getAsJsonObject();
  }

  void put(String path, String text) throws IOException, InterruptedException {
    HttpRequest request =
        request(path)
            .header("Content-Type", "text/plain")
            .PUT(HttpRequest.BodyPublishers.ofString(text))
            .build();
    assertThat(http.send(request, HttpResponse.BodyHandlers.ofString()).statusCode())
        .isEqualTo(200);
  }

  CompletableFuture<String> post(String path) {
    return http.sendAsync(
            request(path).POST(HttpRequest.BodyPublishers.noBody()).build(),
            HttpResponse.BodyHandlers.ofString())
        .thenApply(HttpResponse::body);
  }

  private HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
        .timeout(Waits.DEFAULT);
  }

  /** Asks it to stop, as a container's host does; its log. */
  List<String> stop() throws InterruptedException {
    // destroy() of the process itself would close its output first
    DocumentedCommand.programs(process).forEach(ProcessHandle::destroy);
    assertThat(process.waitFor(Waits.DEFAULT.toSeconds(), TimeUnit.SECONDS)).as(this::log).isTrue();
    reader.join(Waits.DEFAULT.toMillis());
    return List.copyOf(log);
  }

  String log() {
    return String.join("\n", log);
  }

  @Override
  public void close() {
    DocumentedCommand.programs(process).forEach(ProcessHandle::destroyForcibly);
  }
}
