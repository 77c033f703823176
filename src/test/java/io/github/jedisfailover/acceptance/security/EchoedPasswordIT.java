package io.github.jedisfailover.acceptance.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.internal.program.cli.Printed;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.RandomPassword;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Redis repeats the arguments of a command that it does not know, even those of a login. */
class EchoedPasswordIT {
  private final RandomPassword password = new RandomPassword(1);

  @Test
  void aServerWithoutTheLoginCommandsDoesNotPutThePasswordIntoAnError() {
    try (RedisServers servers = RedisServers.open()) {
      String node = servers.start("--rename-command", "AUTH", "HIDDEN").toString();
      Map<String, String> settings =
          Map.of(
              "nodes",
              node,
              "password",
              password.text(),
              "protocol",
              "resp2",
              "startTimeout",
              "1s");

      Throwable error =
          catchThrowable(() -> RedisFailoverClient.builder().settings(settings).build().close());
      Printed status =
          Printed.here(Map.of("JEDIS_FAILOVER_PASSWORD", password.text()), "status", "-n", node);

      assertThat(error).hasStackTraceContaining("unknown command");
      password.isNotIn(error);
      password.isNotIn(status.toString());
    }
  }

  @Test
  void theDescriptionsOfAClientOmitItsPassword() {
    try (RedisServers servers = RedisServers.open()) {
      var server = servers.start();
      server.command("ACL", "SETUSER", "app", "on", ">" + password.text(), "~*", "&*", "+@all");
      RedisFailoverClient.Builder builder =
          RedisFailoverClient.builder()
              .settings(
                  Map.of("nodes", server.toString(), "user", "app", "password", password.text()));

      try (RedisFailoverClient client = builder.build()) {
        password.isNotIn(builder + " " + client + client.dump());
      }
    }
  }
}
