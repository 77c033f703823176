package io.github.jedisfailover.acceptance.startup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.Callers;
import io.github.jedisfailover.acceptance.fixture.ElectionStage;
import io.github.jedisfailover.config.ReadFrom;
import io.github.jedisfailover.testsupport.Waits;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A job creates the application's user after the start, or recreates it later. */
@Tag("client")
class LateCredentialsIT {
  private static final Map<String, String> APP = Map.of("user", "app", "password", "hush");
  private static final Map<String, String> MONITOR =
      Map.of("monitorUser", "monitor", "monitorPassword", "hush");

  private final Callers callers = new Callers();
  private ElectionStage stage;

  @AfterEach
  void close() {
    callers.close();
    stage.close();
  }

  private void create(String user) {
    stage
        .group()
        .nodes()
        .forEach(node -> node.command("ACL", "SETUSER", user, "on", ">hush", "~*", "&*", "+@all"));
  }

  @ParameterizedTest(name = "replicas: {0}, monitor user: {1}, late: {2}")
  @CsvSource({"2, true, app", "2, true, monitor", "2, false, app", "0, false, app"})
  void theStartWaitsForTheUser(int replicas, boolean monitorUser, String late) throws Exception {
    stage = new ElectionStage(replicas);
    create("app".equals(late) ? "monitor" : "app");
    RedisFailoverClient.Builder builder =
        stage.builder().settings(APP).settings(monitorUser ? MONITOR : Map.of());

    Future<RedisFailoverClient> start = callers.submit(builder::build);
    await().until(() -> start.isDone() || rejections() > 8);
    create(late);

    try (RedisFailoverClient client = Waits.resultOf(start)) {
      assertThat(client.incr("n")).isOne();
    }
  }

  @Test
  void callsWaitForOneCallTimeoutEachTimeThatTheUserIsMissing() throws Exception {
    stage = new ElectionStage(2);
    create("app");
    create("monitor");
    try (RedisFailoverClient client =
        stage
            .builder()
            .settings(APP)
            .settings(MONITOR)
            .callTimeout(Duration.ofSeconds(4))
            .readFrom(ReadFrom.MASTER)
            .build()) {
      stage.group().master().command("ACL", "DELUSER", "app");
      assertThatThrownBy(() -> client.get("n")).hasMessageContaining("WRONGPASS");
      assertThat(rejections()).as("the first call has retried").isGreaterThan(3);
      assertThatThrownBy(() -> client.incr("n"))
          .hasMessageContaining("INCR was not sent: authentication failed");

      create("app");
      assertThat(client.incr("n")).isOne();
      long before = rejections();
      stage.group().master().command("ACL", "DELUSER", "app");
      Future<String> read = callers.submit(() -> client.get("n"));
      await().until(() -> read.isDone() || rejections() > before + 2);
      create("app");
      assertThat(Waits.resultOf(read)).isEqualTo("1");
    }
  }

  private long rejections() {
    List<?> log = (List<?>) stage.group().master().command("ACL", "LOG");
    return log.stream().mapToLong(entry -> (Long) ((List<?>) entry).get(1)).sum();
  }
}
