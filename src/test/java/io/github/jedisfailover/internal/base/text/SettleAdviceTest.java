package io.github.jedisfailover.internal.base.text;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.program.cli.console.Wrapped;
import java.util.List;
import org.junit.jupiter.api.Test;

class SettleAdviceTest {
  @Test
  void aCommandIsCompletedOnce() {
    String message =
        SettleAdvice.ofMonitors("shop", List.of("a:1", "b:2"))
            .complete("Run jedis-failover settle.");
    assertThat(message).startsWith("Run \"jedis-failover settle -s a:1,b:2 -m shop\" (add");
    assertThat(SettleAdvice.ofNodes("other", List.of("c:3"), true).complete(message))
        .isEqualTo(message);
  }

  @Test
  void namesAndPathsStayTextOnOneLine() {
    SettleAdvice advice =
        SettleAdvice.ofNodes("a$1", List.of("[::1]:6379"), true)
            .with(List.of("--password-file", "/Jo's  \"files\"/redis"), "");
    assertThat(
            Wrapped.text(advice.complete("Run jedis-failover settle. Then wait."), "", "").lines())
        .containsExactly(
            "Run",
            "  jedis-failover settle -n '[::1]:6379' --node-election -m 'a$1' --password-file '/Jo'\\''s  \"files\"/redis'",
            "Then wait.");
  }
}
