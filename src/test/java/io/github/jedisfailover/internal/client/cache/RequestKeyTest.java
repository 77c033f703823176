package io.github.jedisfailover.internal.client.cache;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Protocol.Command;

class RequestKeyTest {
  private static RequestKey key(Object... arguments) {
    return new RequestKey(new CommandArguments(Command.GET).addObjects(arguments));
  }

  @Test
  void theBoundariesOfArgumentsDistinguishKeys() {
    assertThat(key("ab", "c"))
        .isEqualTo(key("ab", "c"))
        .isNotIn(key("a", "bc"), key("abc"), key("ab", "c", ""));
  }

  @Test
  void theHashDependsOnEveryByte() {
    for (int length = 1; length <= 3 * Long.BYTES; length++) {
      RequestKey zeros = key((Object) new byte[length]);
      assertThat(key((Object) new byte[length])).hasSameHashCodeAs(zeros);
      for (int at = 0; at < length; at++) {
        byte[] changed = new byte[length];
        changed[at] = 1;
        assertThat(key((Object) changed)).doesNotHaveSameHashCodeAs(zeros);
      }
    }
  }
}
