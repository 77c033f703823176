package io.github.jedisfailover.acceptance.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.ElectionStage;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.LogLines;
import io.github.jedisfailover.testsupport.RandomPassword;
import io.github.jedisfailover.testsupport.Waits;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** At no level does the log show a password, a key or a value, not even in a stack trace. */
class LoggedSecretsIT {
  private static final String KEY = "private-key";
  private static final String VALUE = "private-value";

  /** Redis repeats the arguments of a command that it does not know. */
  private static final String[] WITHOUT_AUTH = {"--rename-command", "AUTH", "HIDDEN"};

  private final RandomPassword password = new RandomPassword(1);
  private final LogLines log = LogLines.from(Level.TRACE);

  @AfterEach
  void theLogHasNoSecret() {
    try (log) {
      String text = log.text();
      assertThat(text).isNotBlank().doesNotContain(KEY, VALUE);
      password.isNotIn(text);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"resp2", "resp3"})
  void aFailoverAndARevokedPassword(String protocol) {
    try (ElectionStage stage = new ElectionStage(2);
        RedisFailoverClient redis = client(stage, protocol)) {
      stage.awaitHealthy(redis);
      redis.set(KEY, VALUE);
      assertThatThrownBy(() -> redis.eval("return redis.error_reply(ARGV[1])", 1, KEY, VALUE))
          .hasMessageContaining(VALUE);

      stage.group().master().kill();
      await().ignoreExceptions().until(() -> "OK".equals(redis.set(KEY, VALUE)));
      assertThat(redis.get(KEY)).isEqualTo(VALUE);

      for (RedisNode node : stage.group().nodes().stream().filter(RedisNode::isAlive).toList()) {
        node.command("ACL", "SETUSER", "app", "resetpass", ">another");
        node.command("CLIENT", "KILL", "USER", "app");
      }
      await().until(() -> log.text().contains("WRONGPASS"));
    }
  }

  @Test
  void aReplicaThatReturnsWithoutAuth() {
    try (ElectionStage stage = new ElectionStage(2);
        RedisFailoverClient redis = client(stage, "resp2")) {
      stage.awaitHealthy(redis);
      redis.set(KEY, VALUE);
      RedisNode replica = stage.group().replicas().get(0);

      replica.kill();
      replica.start(WITHOUT_AUTH);

      await().until(() -> VALUE.equals(redis.get(KEY)) && log.text().contains("unknown command"));
    }
  }

  @ParameterizedTest
  @CsvSource({"nodes, password", "sentinels, sentinelPassword", "monitors, listener.requirePass"})
  void aStartAtAServerWithoutAuth(String addresses, String secret) {
    try (RedisServers servers = RedisServers.open()) {
      String server = byName(servers.start(WITHOUT_AUTH));
      RedisFailoverClient.Builder builder =
          RedisFailoverClient.builder()
              .masterName("m")
              .startTimeout(Duration.ofSeconds(2))
              .settings(Map.of(addresses, server, secret, password.text()));
      if (addresses.equals("monitors")) {
        builder.nodes(server);
      }

      Throwable error = catchThrowable(() -> builder.build().close());

      assertThat(error).hasStackTraceContaining("unknown command");
      password.isNotIn(error);
    }
  }

  /** Only the client logs in, so the test can still control a server that rejects the password. */
  private RedisFailoverClient client(ElectionStage stage, String protocol) {
    List<RedisNode> nodes = stage.group().nodes();
    for (RedisNode node : nodes) {
      node.command("ACL", "SETUSER", "app", "on", ">" + password.text(), "~*", "&*", "+@all");
    }
    return RedisFailoverClient.builder()
        .nodes(nodes.stream().map(LoggedSecretsIT::byName).toArray(String[]::new))
        .startTimeout(Waits.DEFAULT)
        .settings(Map.of("user", "app", "password", password.text(), "protocol", protocol))
        .build();
  }

  private static String byName(RedisNode node) {
    return "localhost:" + node.port();
  }
}
