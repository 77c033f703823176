package io.github.jedisfailover.internal.client.observe;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.base.text.NodeInfo;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DemotionRuleTest {
  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "an import, outside, '', false, 0, true",
    "a writable replica, outside, slave_read_only:0, false, 60, false",
    "a switchover, member, '', true, 9, false",
    "a switchover behind a NAT or with copies, outside, '', true, 9, false",
    "a successor that this client does not learn of, member, '', true, 10, true",
    "the FAILOVER command, outside, master_failover_state:failover-in-progress, false, 9, false",
    "a demotion before its promotion, member, '', false, 4, false",
    "a demotion without a promotion, member, '', false, 5, true"
  })
  void decides(
      String name,
      String upstream,
      String field,
      boolean hasSuccessor,
      int seconds,
      boolean outage) {
    NodeInfo info =
        NodeInfo.parse("role:slave\nmaster_host:" + upstream + "\nmaster_port:1\n" + field);

    assertThat(
            DemotionRule.isOutage(
                info, "member".equals(upstream), hasSuccessor, Duration.ofSeconds(seconds)))
        .as(name)
        .isEqualTo(outage);
  }
}
