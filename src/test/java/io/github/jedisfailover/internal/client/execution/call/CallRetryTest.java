package io.github.jedisfailover.internal.client.execution.call;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.config.RetryPolicy;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class CallRetryTest {
  @Test
  void backoffGrowsAndKeepsItsJitterAtTheMaximum() {
    RetryPolicy policy = RetryPolicy.DEFAULT;
    long most = policy.maxBackoff().toMillis();
    Set<Long> late = new TreeSet<>();
    IntStream.range(0, 200).forEach(i -> late.add(CallRetry.pause(policy, 20)));
    assertThat(late).hasSizeGreaterThan(20).allMatch(p -> p >= most / 2 && p <= most);
    assertThat(CallRetry.pause(policy, 1)).isLessThanOrEqualTo(policy.initialBackoff().toMillis());
  }
}
