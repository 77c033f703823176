package io.github.jedisfailover.docs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.github.jedisfailover.integration.spring.SampleBuild;
import io.github.jedisfailover.internal.base.jedis.JedisVersion;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Gradle reads the module metadata instead of the POM, so both must describe the same library. */
@Tag("quick")
class GradleMetadataIT {
  private static final String JEDIS = "redis.clients:jedis";

  private final Publication built =
      new Publication(Path.of("target"), System.getProperty("build.version", ""));

  @BeforeEach
  void needsMaven() {
    assumeTrue(SampleBuild.missing().isEmpty(), SampleBuild.missing());
  }

  @Test
  void bothNameTheVersionOfTheBuild() throws IOException {
    built.assertDescribed();
  }

  @ParameterizedTest
  @ValueSource(strings = {"compile", "runtime"})
  void gradleGetsThePomsDependenciesButOnlyPrefersItsJedis(String variant) throws IOException {
    Map<String, String> maven = built.mavenDependencies();
    String jedis = maven.get(JEDIS);
    Map<String, Map<String, String>> expected = new HashMap<>();
    maven.forEach((name, version) -> expected.put(name, Map.of("requires", version)));
    expected.put(
        JEDIS, Map.of("requires", "[" + JedisVersion.NEEDED + "," + jedis + "]", "prefers", jedis));

    assertThat(built.gradleVersions(variant, "dependencies")).isEqualTo(expected);
    assertThat(built.gradleVersions(variant, "dependencyConstraints"))
        .isEqualTo(Map.of(JEDIS, Map.of("prefers", jedis)));
  }
}
