package io.github.jedisfailover.internal.client.pool;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import io.github.jedisfailover.testsupport.LogLines;
import java.util.Map;
import org.junit.jupiter.api.Test;
import redis.clients.authentication.core.SimpleToken;
import redis.clients.authentication.core.TokenAuthConfig;
import redis.clients.jedis.authentication.AuthXManager;

class TokenManagerUsersTest {
  /** A manager cannot be restarted, so authentication would fail later without an explanation. */
  @Test
  void reusingAStoppedManagerLogsAWarning() {
    AuthXManager tokens = tokens();
    try (LogLines lines = LogLines.from(Level.WARN)) {
      TokenManagerUsers.begin(tokens);
      TokenManagerUsers.begin(tokens);
      TokenManagerUsers.end(tokens);
      TokenManagerUsers.begin(tokens);
      assertThat(lines.with("an AuthXManager")).isEmpty();
      TokenManagerUsers.end(tokens);
      TokenManagerUsers.end(tokens);
      TokenManagerUsers.begin(tokens);
      assertThat(lines.with("an AuthXManager")).hasSize(1);
    } finally {
      TokenManagerUsers.end(tokens);
    }
  }

  private static AuthXManager tokens() {
    return new AuthXManager(
        TokenAuthConfig.builder()
            .identityProviderConfig(
                () ->
                    () ->
                        new SimpleToken(
                            "user",
                            "token",
                            System.currentTimeMillis() + 3_600_000,
                            System.currentTimeMillis(),
                            Map.of()))
            .expirationRefreshRatio(0.8f)
            .lowerRefreshBoundMillis(1)
            .tokenRequestExecTimeoutInMs(1_000)
            .maxAttemptsToRetry(3)
            .delayInMsToRetry(10)
            .build());
  }
}
