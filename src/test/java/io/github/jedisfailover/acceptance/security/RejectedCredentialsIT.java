package io.github.jedisfailover.acceptance.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import ch.qos.logback.classic.Level;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.exceptions.MasterUnavailableException;
import io.github.jedisfailover.testing.Access;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.LogLines;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** If the nodes reject the credentials, the message names only the settings that supply them. */
class RejectedCredentialsIT {
  private static final String PASSWORD = "right-secret";

  private static RedisServers servers;
  private static RedisGroup group;

  @BeforeAll
  static void startServers() {
    servers = RedisServers.open(Access.password(PASSWORD));
    group = servers.group(2);
  }

  @AfterAll
  static void stopServers() {
    servers.close();
  }

  private static RedisFailoverClient.Builder builder() {
    return RedisFailoverClient.builder()
        .nodes(group.addresses())
        .startTimeout(Duration.ofSeconds(3));
  }

  private static String failureOf(RedisFailoverClient.Builder builder) {
    Throwable failure = catchThrowable(builder::build);
    assertThat(failure)
        .isInstanceOf(MasterUnavailableException.class)
        .hasMessageNotContaining("-secret");
    return failure.getMessage();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void withoutAPasswordTheMessageAsksForOne(boolean mayLead) {
    assertThat(failureOf(builder().mayLead(mayLead)))
        .contains("requires a password (NOAUTH", "Set 'password'")
        .doesNotContain("monitor");
  }

  @Test
  void aWrongPasswordNamesTheApplicationsSettings() {
    assertThat(failureOf(builder().password("wrong-secret")))
        .contains("rejects the credentials (WRONGPASS", "Check 'user' and 'password'")
        .doesNotContain("monitor");
  }

  @Test
  void aWrongMonitorPasswordNamesTheMonitorsSettings() {
    Map<String, String> monitor = Map.of("monitorPassword", "wrong-secret");

    assertThat(failureOf(builder().password(PASSWORD).settings(monitor)))
        .contains("rejects the monitor's credentials", "Check 'monitorUser' and 'monitorPassword'")
        .doesNotContain("'user'", "'password'");
  }

  @Test
  void theWarningIsLoggedOnce() {
    try (LogLines lines = LogLines.from(Level.WARN)) {
      failureOf(builder().clientName("warned-once"));

      assertThat(lines.with("[warned-once]")).singleElement().asString().contains("NOAUTH");
    }
  }
}
