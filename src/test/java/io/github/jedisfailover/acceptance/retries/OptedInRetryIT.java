package io.github.jedisfailover.acceptance.retries;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.acceptance.writes.CommandProxy.Breakpoint;
import io.github.jedisfailover.testsupport.NeedsRedis7;
import io.github.jedisfailover.testsupport.Waits;
import java.util.Map;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A write that may run twice does not wait beyond a configured socket timeout. */
@NeedsRedis7("PEXPIRETIME")
class OptedInRetryIT {
  @AutoClose private final RetryStage stage = new RetryStage();

  @ParameterizedTest
  @EnumSource(names = {"POOLED", "MULTIPLEXED", "PIPELINE"})
  void anUnansweredWriteIsRetriedAfterTheTimeout(RetryPath path) throws Exception {
    stage.openWarm(
        path,
        builder ->
            builder.settings(
                Map.of("socketTimeout", "700ms", "retry.repeats", "read,accumulates")));
    Breakpoint first = stage.proxy().breakAt(RetryStage.KEY);

    Future<Long> call = stage.startWrite();
    first.awaitRequest();

    assertThat(Waits.resultOf(call)).isPositive();
  }
}
