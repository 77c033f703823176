package io.github.jedisfailover.integration.spring;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/** Ranks Boot's address against the client's. No test here opens a connection. */
class AddressOverrideTest {
  private static final String VARIABLES = "systemEnvironment";

  /** In the properties, "b." is Boot's prefix and "j." is this library's. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # test             | variables                  | application.yml                          | overrides
          b.host=t           |                            | j.nodes=a:1 b.port=7                     | t:7
          b.port=7           |                            | j.nodes=a:1                              | localhost:7
          b.url=redis://u:p@t|                            | j.nodes[0]=a:1 j.nodes[1]=b:1            | t:6379
          b.url=redis://t_1  |                            | j.uri=redis+failover://a:1               | invalid
          b.host=t           |                            | j.sentinels=a:1                          | t:6379
          b.host=t           |                            | b.sentinel.nodes=a:1 j.enabled=true      | t:6379
          b.host=t j.nodes=t |                            | j.monitors=a:1                           | t:6379
          b.host=t j.nodes=t |                            | j.uri=redis-sentinel://a:1               | t:6379
          b.host=t j.nodes=t |                            | j.uri=redis+failover://a?monitors=a:1    | t:6379
          b.host=t j.nodes=  |                            | j.nodes=a:1 j.sentinels=a:2              | t:6379
          b.host=t           |                            | j.nodes=a:1 b.url=redis://a:1            | t:6379
          b.host=t b.url=redis://u |                      | j.nodes=a:1                              | u:6379
          b.host=t           | SPRING_DATA_REDIS_URL=redis://u | j.nodes=a:1                         | u:6379 t:6379
                             | SPRING_DATA_REDIS_HOST=t   | j.nodes=a:1                              | t:6379
          b.host=t           | JEDISFAILOVER_NODES_0=a:1  |                                          | t:6379
                             | H=t                        | j.nodes=a:1 b.host=${H:x}                | t:6379
                             | MY_HOST=t                  | j.nodes=a:1 b.host=${A:${x}} x=${my.host} | t:6379
          stage=test         |                            | j.nodes=a:1 b.host=${h.${stage}} h.test=t | t:6379
          b.host=t           | N=a:1                      | j.nodes=${N}                             | t:6379
          b.host=t           |                            |                                          | t:6379
                             |                            | j.nodes=a:1 b.host=t                     |
                             |                            | j.nodes=a:1 b.host=${H:t}                |
                             | H=t                        | j.nodes=a:1 b.host=${x:${H}} x=y         |
                             | H=t N=a:1                  | j.nodes[0]=b:1 j.nodes[1]=${N} b.host=${H} |
                             | JEDIS_FAILOVER_NODES=a:1   | j.uri=redis+failover://b:1 b.host=t      |
          b.host=t           |                            | j.nodes=${b.host}:1                      |
          b.host=t j.nodes=a |                            | j.uri=redis+failover://b:1               |
          b.host=            |                            | j.nodes=a:1 b.host=t                     |
                             | REDIS_PORT=tcp://t:6379    | j.nodes=a:1 b.port=${REDIS_PORT:6379}    |
                             | REDIS_SERVICE_HOST=t       | j.nodes=a:1                              |
                             |                            | b.host=t                                 |
          """)
  void onlyAHigherSourceOverrides(String test, String variables, String file, String expected) {
    assertThat(overrides(environment(test, variables, file), false))
        .map(found -> found.address().map(String::valueOf).orElse("invalid"))
        .containsExactly(expected == null ? new String[0] : expected.split(" "));
  }

  @ParameterizedTest
  @CsvSource({
    "application-test.yml, '', true",
    "application.yml, spring.config.activate.on-profile=test, true",
    "application.yml, '', false"
  })
  void addressesInCodeAreBelowProfiles(String name, String marker, boolean overrides) {
    StandardEnvironment environment = environment("j.nodes=a:1", null, null);
    environment.setActiveProfiles("test");
    environment
        .getPropertySources()
        .addAfter(VARIABLES, new MapPropertySource(name, parse("b.host=t " + marker)));
    assertThat(overrides(environment, true)).hasSize(overrides ? 1 : 0);
  }

  @Test
  void theMessageNamesBothSourcesAndNoPassword() {
    StandardEnvironment environment = environment(null, "URL=redis://u:secret@t", "b.url=${URL}");
    environment
        .getPropertySources()
        .addLast(
            new MapPropertySource(
                "https://git:secret@config", parse("j.uri=redis+failover://:secret@a:1")));
    assertThat(overrides(environment, false).get(0).message())
        .contains(
            "spring.data.redis.url from 'systemEnvironment' (through a placeholder)",
            "jedis-failover.uri from 'https://config'",
            "@ServiceConnection",
            "remove that address")
        .doesNotContain("secret");
  }

  private static List<AddressOverride> overrides(StandardEnvironment environment, boolean details) {
    return AddressOverride.in(new RankedProperties(environment), details);
  }

  private static StandardEnvironment environment(String test, String variables, String file) {
    StandardEnvironment environment = new StandardEnvironment();
    MutablePropertySources sources = environment.getPropertySources();
    sources.addFirst(new MapPropertySource("test", parse(test)));
    sources.replace(VARIABLES, new SystemEnvironmentPropertySource(VARIABLES, parse(variables)));
    sources.addLast(new MapPropertySource("file", parse(file)));
    ConfigurationPropertySources.attach(environment);
    return environment;
  }

  private static Map<String, Object> parse(String properties) {
    Map<String, Object> all = new HashMap<>();
    if (properties != null) {
      String full =
          properties
              .replaceAll("\\bb\\.", "spring.data.redis.")
              .replaceAll("\\bj\\.", "jedis-failover.");
      for (String property : full.split(" ")) {
        String[] parts = property.split("=", 2);
        all.put(parts[0], parts[1]);
      }
    }
    return all;
  }
}
