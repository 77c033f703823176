package io.github.jedisfailover.integration.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.base.settings.NamedSettings;
import io.github.jedisfailover.internal.base.settings.Setting;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.env.YamlPropertySourceLoader;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.io.ByteArrayResource;

/** A profile cannot remove a property, so it unsets one by leaving it empty. */
class EmptyPropertiesTest {
  @ParameterizedTest
  @ValueSource(strings = {"", "''", "~", "[]", "${NO_SUCH_VARIABLE:}"})
  void aProfileCanUnsetEverySetting(String empty) throws IOException {
    StringBuilder base = new StringBuilder();
    StringBuilder profile = new StringBuilder("jedis-failover.enabled: " + empty + "\n");
    for (Setting setting : NamedSettings.table()) {
      String property = PropertyNames.property(setting.name());
      base.append(property).append(setting.isList() ? ": [a, b]\n" : ": 1\n");
      profile.append(property).append(": ").append(empty).append('\n');
    }
    assertThat(settings(base.toString(), profile.toString())).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"jedis-failover:", "jedis-failover.pool:", "jedis-failover.retry:"})
  void aSectionWithoutEntriesChangesNothing(String profile) throws IOException {
    assertThat(settings("jedis-failover.pool.max-total: 3", profile))
        .isEqualTo(Map.of("pool.maxTotal", 3));
  }

  /** Later files take precedence. */
  private static Map<String, Object> settings(String... files) throws IOException {
    StandardEnvironment environment = new StandardEnvironment();
    for (String yaml : files) {
      new YamlPropertySourceLoader()
          .load(yaml, new ByteArrayResource(yaml.getBytes(StandardCharsets.UTF_8)))
          .forEach(environment.getPropertySources()::addFirst);
    }
    return JedisFailoverProperties.of(environment).values().all();
  }
}
