package io.github.jedisfailover.integration.spring;

import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.RedisFailoverClient;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.Charset;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.data.redis.autoconfigure.DataRedisAutoConfiguration;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.diagnostics.FailureAnalyzer;
import org.springframework.boot.env.PropertiesPropertySourceLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.core.env.Environment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.io.ByteArrayResource;
import org.springframework.core.io.support.SpringFactoriesLoader;
import org.springframework.core.io.support.SpringFactoriesLoader.ArgumentResolver;

/** What somebody reads whose settings are wrong; and when nothing is configured at all. */
@Tag("slow")
class StartFailureTest {
  private static final ApplicationContextRunner RUNNER =
      new ApplicationContextRunner()
          .withConfiguration(
              AutoConfigurations.of(
                  JedisVersionAutoConfiguration.class,
                  JedisFailoverAutoConfiguration.class,
                  UnusedSettingsAutoConfiguration.class,
                  JedisFailoverHealthAutoConfiguration.class,
                  JedisFailoverMetricsAutoConfiguration.class,
                  DataRedisAutoConfiguration.class));

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          call-timeout=2h     | The Jedis Failover configuration is invalid: callTimeout must be 1 ms..3600000 ms, was 7200000 ms; Property: jedis-failover.call-timeout; Origin: "jedis-failover.call-timeout" from property source "given"; Correct jedis-failover.call-timeout.
          nodes=one:1,one:1   | nodes must be different addresses; Property: jedis-failover.nodes
          user=u              | password must be set when user is set; Set jedis-failover.password.
          retry.repeats=never | Property: jedis-failover.retry.repeats
          preset=fast         | Property: jedis-failover.preset; Origin:
          call-timout=2s      | properties are unknown; Property: jedis-failover.call-timout, did you mean jedis-failover.call-timeout?; Origin:
          callTimout=2s       | did you mean jedis-failover.call-timeout?; Origin:
          downAfter=          | nodes must have at least three addresses
          down-after=         | nodes must have at least three addresses
          enabled=            | nodes must have at least three addresses
          down-afer=          | did you mean jedis-failover.down-after?
          pool=8              | properties are unknown; Property: jedis-failover.pool
          down-afer=2s        | did you mean jedis-failover.down-after?; Origin:
          voters=m:1          | Property: jedis-failover.voters, did you mean jedis-failover.monitors?
          down-after=2        | downAfter must be 100 ms..3600000 ms, was 2 ms
          down-after=2sec     | downAfter must be a duration with its unit; Property: jedis-failover.down-after
          uri=redis://?quorum=0 | quorum must be 1..15, was 0; Correct quorum in jedis-failover.uri.
          monitors=m:0        | Property: jedis-failover.monitors
          election=nodes      | nodes must have at least three addresses; Property: jedis-failover.nodes
          election=raft       | Property: jedis-failover.election
          static-nodes=false  | nodes must have at least three addresses
          """)
  void saysWhatIsWrongAndWhatToDo(String setting, String expected) {
    assertThat(told("nodes=127.0.0.1:1,127.0.0.1:2", setting))
        .contains(List.of(expected.split("; ")));
  }

  @Test
  void twoNodesGetTheRemediesAsProperties() {
    String analysis = told("nodes=127.0.0.1:1,127.0.0.1:2");

    assertThat(analysis)
        .startsWith(
            "The Jedis Failover configuration is invalid: nodes must have at least three addresses")
        .endsWith(
            "\nList a third server in jedis-failover.nodes, or set jedis-failover.monitors (voting monitors), jedis-failover.sentinels (existing Redis Sentinels) or jedis-failover.static-nodes=true (no automatic failover).")
        .doesNotContain("election");
  }

  @Test
  void twoModesGetTheChoiceAsProperties() {
    assertThat(told("nodes=127.0.0.1:1,127.0.0.1:2", "election=nodes", "static-nodes=true"))
        .contains(
            "More than one failover mode is configured",
            "Keep only one of jedis-failover.election=nodes",
            "jedis-failover.static-nodes=true");
  }

  @Test
  void showsNoSecret() {
    StandardEnvironment environment = new StandardEnvironment();
    environment
        .getPropertySources()
        .addFirst(new MapPropertySource("given", Map.of("jedis-failover.password", "hush")));
    IllegalArgumentException refused =
        new IllegalArgumentException(
            "password is not valid (the value is a secret and is not shown)");

    assertThat(told(new WrongSettingException(refused), environment))
        .contains("Property: jedis-failover.password", "Origin: ")
        .doesNotContain("hush");
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({"nodes=redis://u:hush@h:1", "uri=redis://u:hush@h:x", "url=redis://u:hush@h:1"})
  void showsNoPasswordOfAUri(String setting) {
    assertThat(told(setting)).contains("jedis-failover").doesNotContain("hush");
  }

  /** Boot would otherwise connect Lettuce to localhost. */
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          node=a:1;monitors=m:1;listen=auto;down-after=2s | Property: jedis-failover.node, did you mean jedis-failover.nodes?
          url=redis://a | did you mean jedis-failover.uri?
          monitors=m:1  | No Redis address is configured, although these properties are set: jedis-failover.monitors. Set jedis-failover.nodes, jedis-failover.sentinels or jedis-failover.uri, or set jedis-failover.enabled to false.
          nodes=        | No Redis address is configured
          uri=          | No Redis address is configured
          enabled=true  | No Redis address is configured
          """)
  void propertiesWithoutAnAddressStopTheStart(String settings, String expected) {
    assertThat(told(settings.split(";"))).contains(expected);
  }

  @Test
  void withoutAMasterItSaysWhereToLook() throws IOException {
    try (Socket closed = new Socket()) { // reserves a port on which nothing listens
      closed.bind(new InetSocketAddress("127.0.0.1", 0));
      String nodes = "nodes=127.0.0.1:" + closed.getLocalPort();
      assertThat(told(nodes, "start-timeout=100ms"))
          .startsWith("No Redis master: ")
          .contains("'mymaster'", "within 100 ms", "jedis-failover.start-timeout")
          .doesNotContain("Sentinels", "listen");
    }
  }

  /** It would be a part of the first name, and the setting missing without a word. */
  @Test
  void aByteOrderMarkIsNamedAsTheCause() throws IOException {
    assertThat(startWithFileIn(UTF_8))
        .hasStackTraceContaining("application.properties begins with a byte-order mark")
        .hasStackTraceContaining("jedis-failover.nodes, is not read");
  }

  @Test
  void utf16IsNamedAsTheCause() throws IOException {
    assertThat(startWithFileIn(UTF_16LE))
        .hasStackTraceContaining("application.properties is saved as UTF-16");
    assertThat(startWithFileIn(UTF_16BE))
        .hasStackTraceContaining("application.properties is saved as UTF-16");
  }

  private static Throwable startWithFileIn(Charset charset) throws IOException {
    String saved = "\uFEFFjedis-failover.nodes=127.0.0.1:1\njedis-failover.static-nodes=true\n";
    PropertySource<?> source =
        new PropertiesPropertySourceLoader()
            .load("application.properties", new ByteArrayResource(saved.getBytes(charset)))
            .get(0);
    AtomicReference<Throwable> failure = new AtomicReference<>();
    RUNNER
        .withInitializer(c -> c.getEnvironment().getPropertySources().addFirst(source))
        .run(context -> failure.set(context.getStartupFailure()));
    return failure.get();
  }

  /** Of the analyzers as they are registered, the first that has something to say. */
  private static String told(String... settings) {
    Map<String, Object> given = new LinkedHashMap<>();
    for (String setting : settings) {
      int equals = setting.indexOf('=');
      given.put("jedis-failover." + setting.substring(0, equals), setting.substring(equals + 1));
    }
    MapPropertySource source = new MapPropertySource("given", given);
    StandardEnvironment environment = new StandardEnvironment();
    environment.getPropertySources().addFirst(source);
    StringBuilder told = new StringBuilder();
    RUNNER
        .withInitializer(c -> c.getEnvironment().getPropertySources().addFirst(source))
        .run(context -> told.append(told(context.getStartupFailure(), environment)));
    return told.toString();
  }

  private static String told(Throwable failure, Environment environment) {
    assertThat(failure).as("the start fails").isNotNull();
    return SpringFactoriesLoader.forDefaultResourceLocation()
        .load(
            FailureAnalyzer.class,
            ArgumentResolver.of(Environment.class, environment),
            (t, n, f) -> {})
        .stream()
        .map(analyzer -> analyzer.analyze(failure))
        .filter(Objects::nonNull)
        .findFirst()
        .map(StartFailureTest::text)
        .orElseThrow(() -> new AssertionError("no analysis", failure));
  }

  private static String text(FailureAnalysis analysis) {
    return analysis.getDescription() + "\n" + analysis.getAction();
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "spring.data.redis.host=localhost",
    "jedis-failover.enabled=false;jedis-failover.node=a:1",
    "jedis-failover.enabled=false;jedis-failover.nodes=a:1"
  })
  void isNotThereUnlessItIsAskedFor(String properties) {
    RUNNER
        .withPropertyValues(properties.split(";"))
        .run(
            context ->
                assertThat(context)
                    .hasNotFailed()
                    .doesNotHaveBean(RedisFailoverClient.class)
                    .doesNotHaveBean(JedisFailoverHealthIndicator.class));
  }
}
