package io.github.jedisfailover.acceptance.startup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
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
import org.junit.jupiter.api.Test;

/** Timeouts that defeat each other cause one warning, and others cause none. */
class ConflictingTimeoutsIT {
  @Test
  void theSentinelsTimeIsComparedWithCallTimeout() {
    try (RedisServers servers = RedisServers.open()) {
      RedisGroup group = servers.group(1);
      try (RealSentinels real = RealSentinels.start(servers, group, "", Duration.ofSeconds(5))) {
        String sentinels = "sentinels=" + text(real.addresses());
        assertThat(warnings(group, sentinels + "&callTimeout=5s"))
            .singleElement()
            .asString()
            .contains("callTimeout (5000 ms)", "down-after-milliseconds (5000)");

        assertThat(warnings(group, sentinels)).isEmpty();
      }
    }
  }

  @Test
  void votersDoNotWaitForACrashedMasterAndCauseNoWarning() {
    try (ReplicatedRedis redis = ReplicatedRedis.builder().start()) {
      String voters =
          text(redis.monitorAddresses()) + "&callTimeout=500ms&masterName=" + redis.masterName();

      assertThat(warnings(redis.group(), "sentinels=" + voters)).isEmpty();
    }
  }

  /** Starts a client, and returns its warnings about timeouts once its check has ended. */
  private static List<String> warnings(RedisGroup group, String query) {
    String uri = "redis+failover://" + text(List.of(group.addresses())) + "?" + query;
    try (LogLines log = LogLines.from(Level.DEBUG)) {
      Map<String, String> settings =
          SettingUri.parse(uri + "&clientName=conflicts&startTimeout=1m");
      try (RedisFailoverClient client = RedisFailoverClient.builder().settings(settings).build()) {
        await("the check of " + client)
            .until(() -> !log.with("[conflicts] compared the timeouts").isEmpty());
      }
      return log.atLeast(Level.WARN).stream()
          .filter(line -> line.contains("callTimeout ("))
          .toList();
    }
  }

  private static String text(List<NodeAddress> addresses) {
    return String.join(",", addresses.stream().map(NodeAddress::toString).toList());
  }
}
