package io.github.jedisfailover.internal.client.cache;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.util.SafeEncoder;

class PrefetchedInputTest {
  private static final String PUSH = ">2|$10|invalidate|*1|$1|k|";

  private static PrefetchedInput prefetched(String text) throws IOException {
    PrefetchedInput input = new PrefetchedInput(new ByteArrayInputStream(SafeEncoder.encode(text)));
    input.prefetch();
    return input;
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "+OK|",
        "-ERR no|",
        "_|",
        ",1.5|",
        "$-1|",
        "*-1|",
        "*0|",
        "$0||",
        "$6||+a||",
        "=5|txt:a|",
        "~1|#t|",
        "%2|+a|*2|:1|$-1|+b|%0|",
        PUSH + PUSH + "+OK|"
      })
  void repliesAreFoundOnlyWithTheirLastByte(String reply) throws IOException {
    String text = (":-1|" + reply).replace("|", "\r\n");
    for (int length = 0; length < text.length(); length++) {
      assertThat(prefetched(text.substring(0, length)).find(2)).as("%d bytes", length).isFalse();
    }
    try (PrefetchedInput input = prefetched(text + ">2")) {
      assertThat(input.find(2)).isTrue();
      assertThat(input.read(new byte[200])).isEqualTo(text.length());
      assertThat(input.readAllBytes()).asString().isEqualTo(">2");
    }
  }

  @Test
  void aReplyBeyondTheCapacityIsLeftToTheParser() throws IOException {
    String text = "$2147483647\r\n" + "x".repeat(2 * PrefetchedInput.CAPACITY);
    try (PrefetchedInput input = prefetched(text)) {
      assertThat(input.find(1)).isFalse();
      assertThat(input.prefetch()).isFalse();
      assertThat(input.readAllBytes()).asString().isEqualTo(text);
    }
  }
}
