package io.github.jedisfailover.internal.client.routing.retry;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.util.SafeEncoder;

class WriteScopeTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      GET k; PING                              | HARMLESS
      incr k                                   | RETRIED
      GET k; SET k v; PING                     | RETRIED
      EVALSHA abc 0; FCALL f 0                 | RETRIED
      XREADGROUP GROUP g c STREAMS s >         | RETRIED
      CONFIG SET a b                           | OTHER
      PUBLISH c m                              | AWAITED
      SET k v; SPUBLISH c m                    | AWAITED
      MIGRATE h 1 k 0 5                        | AWAITED
      SWAPDB 0 1                               | AWAITED
      SELECT 1; SET k v                        | AWAITED
      SET k v; WATCH k                         | AWAITED
      SET k v; BLPOP q 1                       | BLOCKING
      SET k v; WAIT 1 0                        | BLOCKING
      XREADGROUP GROUP g c BLOCK 5 STREAMS s > | BLOCKING
      """)
  void theStrictestCommandDecides(String commands, WriteScope expected) {
    assertThat(WriteScope.of(List.of(commands.split("; ")), WriteScopeTest::raw))
        .isEqualTo(expected);
  }

  private static CommandArguments raw(String line) {
    List<String> words = List.of(line.split(" "));
    return new CommandArguments(() -> SafeEncoder.encode(words.get(0)))
        .addObjects(words.subList(1, words.size()));
  }
}
