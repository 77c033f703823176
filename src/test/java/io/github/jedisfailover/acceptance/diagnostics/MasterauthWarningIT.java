package io.github.jedisfailover.acceptance.diagnostics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.ElectionStage;
import io.github.jedisfailover.testing.Access;
import io.github.jedisfailover.testing.LocalMonitors;
import io.github.jedisfailover.testing.Readiness;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testsupport.LogLines;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.Jedis;

/** The master lacks {@code masterauth}, which has no effect until it becomes a replica. */
class MasterauthWarningIT {
  private static final String PASSWORD = "never-logged";
  private static final String WARNING = "masterauth is not set";

  private final ElectionStage stage =
      new ElectionStage(Access.password(PASSWORD), servers -> servers.group(2));
  private final RedisNode master = stage.group().master();
  private final LogLines log = LogLines.from(Level.DEBUG);

  @BeforeEach
  void removeMasterauth() {
    master.command("CONFIG", "SET", "masterauth", "");
  }

  @AfterEach
  void close() {
    log.close();
    stage.close();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void theLeaderNamesTheNodeAndStaysHealthy(boolean hasRequirepass) {
    addUser(hasRequirepass ? "-acl" : "+acl");
    if (!hasRequirepass) {
      try (Jedis admin = new Jedis(master.address().host(), master.port())) {
        admin.auth(PASSWORD);
        admin.configSet("requirepass", "");
        admin.aclSetUser("default", ">" + PASSWORD);
      }
    }
    RedisFailoverClient client = stage.client(Map.of("user", "app", "password", PASSWORD));

    await().until(() -> !log.with(WARNING).isEmpty());
    stage.awaitHealthy(client);

    assertThat(log.atLeast(Level.WARN))
        .filteredOn(line -> line.contains(WARNING))
        .singleElement()
        .asString()
        .contains(master.address().toString(), "Set masterauth");
    assertThat(log.with(PASSWORD)).isEmpty();
  }

  @Test
  void votersWarnToo() {
    try (LocalMonitors voters = startVoters()) {
      Readiness.await(stage.group(), voters);

      await().until(() -> !log.with(WARNING).isEmpty());
    }
  }

  @Test
  void nothingIsLoggedIfNoPasswordIsNeeded() {
    addUser("+acl");
    stage.group().nodes().forEach(node -> node.command("ACL", "SETUSER", "default", "nopass"));
    stage.client(Map.of("user", "app", "password", PASSWORD)).switchover();

    assertThat(log.with(WARNING)).isEmpty();
  }

  @Test
  void nothingIsLoggedIfTheSettingCannotBeRead() {
    master.command("ACL", "SETUSER", "default", "-config");
    try (LocalMonitors voters = startVoters()) {
      await().until(() -> log.with("Cannot read masterauth").size() >= voters.addresses().size());

      assertThat(log.with(WARNING)).isEmpty();
    }
  }

  private LocalMonitors startVoters() {
    return LocalMonitors.start(stage.servers(), stage.group(), Duration.ofSeconds(30));
  }

  private void addUser(String rule) {
    for (RedisNode node : stage.group().nodes()) {
      node.command("ACL", "SETUSER", "app", "on", ">" + PASSWORD, "~*", "&*", "+@all", rule);
    }
  }
}
