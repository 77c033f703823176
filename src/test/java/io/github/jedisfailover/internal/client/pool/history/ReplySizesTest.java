package io.github.jedisfailover.internal.client.pool.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import redis.clients.jedis.StreamEntryID;
import redis.clients.jedis.resps.StreamEntry;
import redis.clients.jedis.resps.Tuple;

class ReplySizesTest {
  static Stream<Object> replies() {
    String value = "x".repeat(1000);
    return Stream.of(
        value,
        new byte[1000],
        Arrays.asList(1L, null, List.of(value)),
        Map.of("field", value),
        List.of(new Tuple(value, 1.0)),
        List.of(new StreamEntry(new StreamEntryID(1), Map.of("field", value))));
  }

  @ParameterizedTest(name = "{index}")
  @MethodSource("replies")
  void aValueCountsInEachKindOfReply(Object reply) {
    assertThat(ReplySizes.of(reply)).isBetween(1000L, 1050L);
  }
}
