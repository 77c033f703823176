package io.github.jedisfailover.acceptance.diagnostics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.ElectionStage;
import io.github.jedisfailover.testsupport.LogLines;
import java.util.Map;
import org.junit.jupiter.api.Test;

class KeyspaceEventsIT {
  private static final String SETTING = "notify-keyspace-events";

  @Test
  void theLeaderLogsACommandThatKeepsTheEventsAfterASwitchover() {
    try (ElectionStage stage = new ElectionStage(2);
        LogLines log = LogLines.from(Level.WARN)) {
      RedisFailoverClient client = stage.client();
      stage.awaitHealthy(client);
      client.configSet(SETTING, "Egx");
      Map<String, String> wanted = client.configGet(SETTING);

      String warning = await().until(() -> log.with(SETTING), lines -> !lines.isEmpty()).get(0);
      stage.awaitHealthy(client);
      String flags = warning.replaceFirst("(?s).*'CONFIG SET " + SETTING + " (\\S+)'.*", "$1");
      stage.group().nodes().forEach(node -> node.command("CONFIG", "SET", SETTING, flags));
      client.switchover();

      assertThat(client.configGet(SETTING)).isEqualTo(wanted);
    }
  }
}
