package io.github.jedisfailover.acceptance.samples;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.acceptance.samples.HelmChart.Result;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An upgrade of the chart never chooses an image that may be unable to load the servers' data. */
@Tag("deploy")
class HelmImageIT {
  private static final String PASSWORD = "auth: {password: change-me}";

  private HelmChart chart;

  @BeforeEach
  void copyTheChart(@TempDir Path scratch) throws IOException {
    chart = new HelmChart(scratch);
    chart.simulateCluster();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          redis:8                  | {}                           | redis:8
          redis:8.8                | {}                           | redis:8.8
          redis:9.0-alpine         | {}                           | redis:9.0-alpine
          redis:8.8@sha256:ab      | {}                           | redis:8.8@sha256:ab
          redis@sha256:ab          | {}                           | redis@sha256:ab
          mirror:5000/redis        | {}                           | mirror:5000/redis
          valkey/valkey:9.1        | {}                           | valkey/valkey:9.1
          valkey/valkey:9.1        | {repository: valkey/valkey}  | valkey/valkey:9.1
          valkey/valkey:9.1        | {repository: mirror/cache}   | mirror/cache:9.1
          redis:7.4                | {repository: valkey/redis}   | valkey/redis:7.4
          redis:8.8@sha256:ab      | {repository: mirror:5/redis} | mirror:5/redis:8.8@sha256:ab
          redis:7.2                | {repository: valkey/valkey}  | valkey/valkey:8.1
          valkey/valkey:8          | {repository: redis}          | redis:8.10
          mirror:5000/redis:8.8    | {tag: "8.10"}                | mirror:5000/redis:8.10
          redis:8.8                | {tag: 8.10-alpine}           | redis:8.10-alpine
          redis:8.8-alpine         | {tag: "8.8"}                 | redis:8.8
          redis:8.8                | {tag: 8.8.1}                 | redis:8.8.1
          redis:8.8.1              | {tag: "8.8"}                 | redis:8.8
          redis:8.10               | {tag: "8"}                   | redis:8
          redis:8                  | {tag: "8.10"}                | redis:8.10
          redis:7                  | {tag: "7.4"}                 | redis:7.4
          redis:10                 | {tag: "10"}                  | redis:10
          redis:9.2                | {tag: latest}                | redis:latest
          redis:latest             | {tag: "8.10@sha256:ab"}      | redis:8.10@sha256:ab
          redis:8.8                | {tag: 3f2a1}                 | redis:3f2a1
          redis:own                | {tag: "7.2"}                 | redis:7.2
          redis:20270105           | {tag: "8.10"}                | redis:8.10
          mirror/cache:26.04       | {tag: "27.01"}               | mirror/cache:27.01
          valkey/valkey:8          | {tag: "8.1"}                 | valkey/valkey:8.1
          """)
  void anUpgradeKeepsWhatTheValuesDoNotRaise(String running, String image, String expected)
      throws IOException {
    assertThat(imageAfter(running, "image: " + image)).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          redis:8.10            | {tag: "8.8"}
          redis:8.10-alpine     | {tag: 8.8.1-alpine}
          redis:8.10@sha256:ab  | {tag: "8.8@sha256:cd"}
          redis:8.8.10          | {tag: 8.8.9}
          redis:10.0            | {tag: "9"}
          redis:8               | {tag: "8.8"}
          redis:8-alpine        | {tag: "8.8"}
          redis:9               | {tag: "9.0"}
          redis:latest          | {tag: "8.8"}
          redis:alpine          | {tag: "7"}
          mirror:5000/redis     | {tag: "8.8"}
          redis:8.10            | {repository: mirror/cache, tag: "8.8"}
          valkey/valkey:9.1     | {tag: "8.1"}
          valkey/valkey:9.1     | {repository: redis}
          valkey/valkey:8.1     | {repository: redis, tag: "7.0"}
          redis:7.4             | {repository: valkey/valkey}
          redis:8.8             | {repository: valkey/valkey, tag: "9.1"}
          """)
  void aLowerVersionIsRejected(String running, String image) throws IOException {
    Result result = chart.upgrade(PASSWORD, cluster(running), "image: " + image);
    assertThat(result.status()).as(result.output()).isNotZero();
    assertThat(result.output())
        .contains("The servers run " + running + ",", "set allowDowngradeFrom=" + running + ".");
  }

  /** A value that later upgrades reuse must not turn the check off for them. */
  @Test
  void aDowngradeIsAllowedOnlyFromTheNamedImage() throws IOException {
    String values = "{image: {tag: '8.8'}, allowDowngradeFrom: 'redis:88'}";
    assertThat(imageAfter("redis:88", values)).isEqualTo("redis:8.8");
    assertThat(chart.upgrade(PASSWORD, cluster("redis:8.10"), values).output())
        .contains("The servers run redis:8.10,");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          e9481d0f | redis:8           | {}
          e9481d0f | valkey/valkey:8   | {repository: valkey/valkey}
          2b4dfb3e | redis:8.8         | {}
          2b4dfb3e | valkey/valkey:8.1 | {repository: valkey/valkey}
          2b4dfb3e | redis:8.10        | {repository: "", tag: ""}
          """)
  void theReusedValuesOfAReleaseKeepItsImage(String release, String running, String image)
      throws IOException {
    chart.replaceDefaults(
        Files.readString(
            Path.of("src/test/resources/released/chart-defaults-" + release + ".yaml")));
    assertThat(imageAfter(running, "image: " + image)).isEqualTo(running);
  }

  private Object imageAfter(String running, String values) throws IOException {
    return KubernetesSample.container(chart.render(PASSWORD, cluster(running), values).servers())
        .get("image");
  }

  /** An admission controller can put its own container first. */
  private static String cluster(String image) {
    return """
        global:
          cluster:
            StatefulSet:
              shop-redis:
                metadata: {}
                spec:
                  replicas: 3
                  template:
                    spec:
                      containers: [{name: mesh, image: "mesh:99"}, {name: redis, image: "%s"}]
        """
        .formatted(image);
  }
}
