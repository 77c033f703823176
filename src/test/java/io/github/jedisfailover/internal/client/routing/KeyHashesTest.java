package io.github.jedisfailover.internal.client.routing;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.args.RawableFactory;

class KeyHashesTest {
  @ParameterizedTest
  @ValueSource(strings = {"", "order:17", "größe", "注文", "a\u0000b", "\uD83D\uDE00"})
  void aKeyHasTheSameHashAsAStringAndAsBytes(String key) {
    byte[] bytes = key.getBytes(StandardCharsets.UTF_8);
    assertThat(KeyHashes.of(bytes)).isEqualTo(KeyHashes.of(key));
    assertThat(KeyHashes.of(RawableFactory.from(key))).isEqualTo(KeyHashes.of(key));
  }
}
