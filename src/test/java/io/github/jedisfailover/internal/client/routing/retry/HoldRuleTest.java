package io.github.jedisfailover.internal.client.routing.retry;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Arrays;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Protocol.Command;

/** An announced switchover holds back only what a demoted master would spoil. */
class HoldRuleTest {
  @ParameterizedTest
  @CsvSource({
    "WATCH key, true, true",
    "PUBLISH news text, false, true",
    "SPUBLISH news text, false, true",
    "EVAL redis.call('PUBLISH') 0, false, true",
    "EVALSHA unknown 0, false, true",
    "FCALL any 0, false, true",
    "EVAL redis.call('INCR') 0, false, false",
    "SET publish watch, false, false",
    "UNWATCH, false, false"
  })
  void holdsAtOnceOrLater(String line, boolean atOnce, boolean later) {
    String[] words = line.split(" ");
    CommandArguments command = new CommandArguments(Command.valueOf(words[0]));
    Arrays.stream(words).skip(1).forEach(command::add);

    assertThat(HoldRule.holds(command, 0)).isEqualTo(atOnce);
    assertThat(HoldRule.holds(command, Duration.ofMillis(250).toNanos())).isEqualTo(later);
  }
}
