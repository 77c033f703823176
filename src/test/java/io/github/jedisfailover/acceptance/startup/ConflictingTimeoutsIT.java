package io.github.jedisfailover.acceptance.startup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import io.github.jedisfailover.JedisFailoverPool;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.internal.base.settings.SettingUri;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testing.ReplicatedRedis;
import io.github.jedisfailover.testsupport.LogLines;
import io.github.jedisfailover.testsupport.RealSentinels;
import io.github.jedisfailover.topology.NodeAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** Timeouts that defeat each other cause one warning, and others cause none. */
class ConflictingTimeoutsIT {
  private static final String SCRIPT = "retryWrites can retry an endless script";

  @Test
  void aDetectionTimeBelowSixSecondsLetsAScriptBeRetried() {
    try (RedisServers servers = RedisServers.open()) {
      RedisGroup group = servers.group(2);
      assertThat(warnings(group, "preset=recommended")).isEmpty();
      assertThat(warnings(group, "preset=recommended&hungAfter=6s")).isEmpty();
      assertThat(warnings(group, "preset=standard&downAfter=5s&retryWrites=true"))
          .singleElement()
          .asString()
          .contains(SCRIPT, "downAfter (5000 ms) is below 6000 ms");
    }
  }

  @Test
  void theSentinelsTimeIsComparedWithCallTimeoutAndTheSilenceOfAScript() {
    try (RedisServers servers = RedisServers.open()) {
      RedisGroup group = servers.group(1);
      try (RealSentinels real = RealSentinels.start(servers, group, "", Duration.ofSeconds(5))) {
        String sentinels = "sentinels=" + text(real.addresses());
        assertThat(warnings(group, sentinels + "&callTimeout=5s"))
            .singleElement()
            .asString()
            .contains("callTimeout (5000 ms)", "down-after-milliseconds (5000)");

        assertThat(warnings(group, sentinels)).isEmpty();
        assertThat(warnings(group, sentinels + "&preset=recommended"))
            .singleElement()
            .asString()
            .contains(SCRIPT, "the Sentinels' down-after-milliseconds (5000 ms)");

        assertThat(
                warnings(
                    group,
                    sentinels + "&preset=recommended",
                    settings -> JedisFailoverPool.builder().settings(settings).build()::close))
            .as("a pool retries nothing")
            .isEmpty();
      }
    }
  }

  @Test
  void votersDoNotWaitForACrashedMasterAndCauseNoWarning() {
    try (ReplicatedRedis redis = ReplicatedRedis.builder().start()) {
      String voters =
          text(redis.monitorAddresses()) + "&callTimeout=500ms&masterName=" + redis.masterName();

      assertThat(warnings(redis.group(), "sentinels=" + voters)).isEmpty();
      assertThat(warnings(redis.group(), "monitors=" + voters + "&retryWrites=true"))
          .singleElement()
          .asString()
          .contains(SCRIPT, "the monitors' downAfter");
    }
  }

  private static List<String> warnings(RedisGroup group, String query) {
    return warnings(
        group, query, settings -> RedisFailoverClient.builder().settings(settings).build()::close);
  }

  /**
   * Starts a client, and returns its warnings about timeouts once its check has ended.
   *
   * @param start returns the action that closes the client
   */
  private static List<String> warnings(
      RedisGroup group, String query, Function<Map<String, String>, Runnable> start) {
    String uri = "redis+failover://" + text(List.of(group.addresses())) + "?" + query;
    try (LogLines log = LogLines.from(Level.DEBUG)) {
      Runnable close = start.apply(SettingUri.parse(uri + "&clientName=conflicts&startTimeout=1m"));
      try {
        await().until(() -> !log.with("[conflicts] compared the timeouts").isEmpty());
      } finally {
        close.run();
      }
      return log.atLeast(Level.WARN).stream()
          .filter(line -> line.contains(SCRIPT) || line.contains("callTimeout ("))
          .toList();
    }
  }

  private static String text(List<NodeAddress> addresses) {
    return String.join(",", addresses.stream().map(NodeAddress::toString).toList());
  }
}
