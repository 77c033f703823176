package io.github.jedisfailover.internal.base.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.github.jedisfailover.RedisFailover;
import io.github.jedisfailover.config.FailoverConfig;
import io.github.jedisfailover.config.ListenerConfig;
import io.github.jedisfailover.config.MonitorConfig;
import io.github.jedisfailover.integration.spring.BoundSettings;
import io.github.jedisfailover.topology.NodeAddress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.yaml.snakeyaml.Yaml;

/** A name or value means the same in a map, properties, a URI and Spring Boot. Nothing connects. */
class TypedSettingsTest {
  private static final Path HOME = Path.of(System.getProperty("user.home"));

  private static NamedSettings settings(Map<String, ?> values) {
    NamedSettings named = new NamedSettings(new ClientDraft());
    named.add(SettingMap.flat(values));
    return named;
  }

  /** Lists the resulting settings, each as its name, a space and its value. */
  private static String result(Map<String, ?> values) {
    NamedSettings named = settings(values);
    String monitor =
        named
            .monitor()
            .map(
                m ->
                    "monitors "
                        + m.voters()
                        + "; listen "
                        + m.listen()
                        + "; auto "
                        + m.listenAuto())
            .orElse("");
    return String.join("; ", NamedSettings.shown(named.build()))
        + ("; sentinels " + named.sentinels() + "; staticNodes " + named.staticNodes())
        + ("; " + monitor + ";");
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          callTimeout=2 s                 | callTimeout PT2S
          callTimeout=PT2S                | callTimeout PT2S
          callTimeout=pt2s                | callTimeout PT2S
          callTimeout=2S                  | callTimeout PT2S
          callTimeout=1.5s                | callTimeout PT1.5S
          callTimeout=0.5M                | callTimeout PT30S
          callTimeout=2000us              | callTimeout PT0.002S
          callTimeout=0.025d              | callTimeout PT36M
          startTimeout=0                  | startTimeout PT0S
          call-timeout=3s                 | callTimeout PT3S
          pool.max-total=9                | pool.maxTotal 9
          static-nodes=true               | staticNodes true
          STATICNODES=TRUE                | staticNodes true
          master_name=orders              | masterName orders
          readFrom=MASTER_PREFERRED       | readFrom MASTER_PREFERRED
          readFrom=master-preferred       | readFrom MASTER_PREFERRED
          readFrom=REPLICA_PREFERRED      | readFrom REPLICA_PREFERRED
          readFrom=replica-preferred      | readFrom REPLICA_PREFERRED
          sharedConnections=true          | sharedConnections ON
          sharedConnections=false         | sharedConnections OFF
          nodes=localhost                 | nodes [localhost:6379]
          nodes=a, b:7000, [::1]          | nodes [a:6379, b:7000, [::1]:6379]
          sentinels=host                  | sentinels [host:26379]
          monitors=m,n&listen=n           | monitors [m:26379, n:26379]; listen Optional[n:26379]
          monitors=m&listen=AUTO          | auto true
          nodes=a&zone=x&zones=a=x        | readFrom REPLICA_PREFERRED;zone=x
          """)
  void meansTheSameEverywhere(String query, String expected) throws IOException {
    Map<String, String> map = new HashMap<>();
    Properties properties = new Properties();
    StringBuilder boot = new StringBuilder();
    for (String setting : query.split("&")) {
      String[] sides = setting.split("=", 2);
      map.put(sides[0], sides[1]);
      properties.setProperty("redis." + sides[0], sides[1]);
      boot.append("jedis-failover.").append(setting).append('\n');
    }

    assertThat(result(map))
        .contains(expected + ";")
        .isEqualTo(result(SettingMap.of(properties, "redis.")))
        .isEqualTo(result(SettingUri.parse("redis+failover://?" + query)))
        .isEqualTo(result(BoundSettings.of(boot.toString(), "properties")));
  }

  @ParameterizedTest(name = "{0}={1}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          callTimeout | 2000  | must be a duration with its unit, such as 500ms, 2s
          callTimeout | 2sec  | must be a duration with its unit, such as 500ms, 2s
          callTimeout | 1m30s | must be a duration with its unit, such as 500ms, 2s
          callTimeout | 2min  | must be a duration with its unit, such as 500ms, 2s
          tls         | yes   | must be true or false
          tls         | 1     | must be true or false
          protocol    | 3     | must be one of auto, resp2, resp3
          voters      | m:1   | unknown setting 'voters', did you mean 'monitors'?
          username    | app   | did you mean 'user'?
          ssl         | true  | did you mean 'tls'?
          db          | 1     | did you mean 'database'?
          timeout     | 2s    | did you mean 'socketTimeout' or 'connectionTimeout' or 'callTimeout'?
          requirepass | x     | did you mean 'listener.requirePass'?
          colour      | red   | unknown setting 'colour'. The Configuration page of the manual lists all settings
          """)
  void isRejectedWithTheWayOut(String name, String value, String message) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> settings(Map.of(name, value)))
        .withMessageContaining(message);
    assertThatIllegalArgumentException()
        .isThrownBy(() -> settings(SettingUri.parse("redis+failover://a?" + name + "=" + value)))
        .withMessageContaining(message.replace(" '" + name + "'", ""));
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "call-timeout=2000, callTimeout PT2S",
    "static-nodes=yes, staticNodes true",
    "static-nodes=1, staticNodes true"
  })
  void springBootKeepsItsOwnForms(String property, String expected) throws IOException {
    assertThat(result(BoundSettings.of("jedis-failover." + property, "properties")))
        .contains(expected + ";");
  }

  @Test
  void yamlNeedsNoQuotesAndMayHaveHyphens() {
    Map<String, Object> yaml =
        new Yaml()
            .load(
                "shared-connections: off\nhung-after: off\naddress-map: {'a:1': 'b:2'}\nstart-timeout: 0");
    assertThat(result(yaml)).contains("sharedConnections OFF;", "startTimeout PT0S;");
    assertThat(SettingMap.flat(yaml)).containsEntry("addressMap", "a:1=b:2");
  }

  @Test
  void twoSpellingsOfOneNameAreRejected() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> settings(Map.of("callTimeout", "1s", "call-timeout", "2s")))
        .withMessageStartingWith("callTimeout is given twice");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> SettingUri.parse("redis+failover://a?callTimeout=1s&call-timeout=2s"))
        .withMessageStartingWith("callTimeout is given twice");
  }

  @Test
  void theBuildersHaveTheSameDefaultPorts() {
    assertThat(FailoverConfig.builder().nodes("localhost", "[::1]").build().nodes())
        .containsExactly(new NodeAddress("localhost", 6379), new NodeAddress("::1", 6379));
    MonitorConfig monitor = MonitorConfig.builder().voters("m").listen("m").build();
    assertThat(monitor.voters()).isEqualTo(List.of(new NodeAddress("m", 26379)));
    assertThat(monitor.listen()).contains(new NodeAddress("m", 26379));
  }

  @Test
  void theBuilderCompletesTheAddressOfASentinel() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> RedisFailover.builder().sentinels("s", "s:26379"))
        .withMessage("sentinels must be different addresses, but entry 2 repeats entry 1");
  }

  @Test
  void aTildeIsTheHomeDirectory() {
    MonitorConfig named =
        settings(
                Map.of(
                    "monitors", "m",
                    "listen", "m",
                    "stateDirectory", "~/mon",
                    "listener.aclFile", "~/users.acl"))
            .monitor()
            .orElseThrow();
    assertThat(named.stateDirectory()).contains(HOME.resolve("mon"));
    assertThat(named.listener().aclFile()).contains(HOME.resolve("users.acl"));
    assertThat(ListenerConfig.builder().aclFile(Path.of("~")).build().aclFile()).contains(HOME);
    assertThat(ListenerConfig.builder().aclFile(Path.of("./~")).build().aclFile())
        .contains(Path.of("./~"));
  }

  @Test
  void aStoreIsFoundThroughTheHomeDirectory() throws IOException {
    assumeTrue(Files.isDirectory(HOME), "the user has no home directory");
    Path file = Path.of("pom.xml").toRealPath();
    String path = "~/" + HOME.toRealPath().relativize(file);
    assertThatIllegalArgumentException()
        .isThrownBy(() -> settings(Map.of("tls", true, "trustStore", path)).build())
        .withMessageStartingWith("trustStore " + HOME)
        .withMessageContaining("pom.xml cannot be loaded");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "stateDirectory",
        "listener.aclFile",
        "trustStore",
        "keyStore",
        "voterTls.trustStore",
        "voterTls.keyStore",
        "listener.tls.trustStore",
        "listener.tls.keyStore"
      })
  void anotherUsersHomeIsRejected(String name) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> settings(Map.of(name, "~redis/x")))
        .withMessage(
            name
                + " must not start with ~user, was '~redis/x'. Only ~/ is expanded; write the full"
                + " path instead");
  }
}
