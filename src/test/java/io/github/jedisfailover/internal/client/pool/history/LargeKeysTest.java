package io.github.jedisfailover.internal.client.pool.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Protocol.Command;

class LargeKeysTest {
  private final LargeKeys large = new LargeKeys();

  private static CommandArguments get(String key) {
    return new CommandArguments(Command.GET).key(key);
  }

  private static CommandArguments command(Command name, int firstKey, int keys) {
    CommandArguments command = new CommandArguments(name);
    IntStream.range(firstKey, firstKey + keys).forEach(i -> command.key("k" + i));
    return command;
  }

  private static long minutes(int minutes) {
    return TimeUnit.MINUTES.toNanos(minutes);
  }

  @ParameterizedTest
  @CsvSource({"6000, 1", "60000, 20", "400000, 1700", "1000000, 22000"})
  void noLargeKeyIsForgottenAndFewOthersAreAffected(int keys, int mostOf100000) {
    IntStream.range(0, keys).forEach(i -> large.add(get("page:" + i), 0));

    assertThat(IntStream.range(0, keys).allMatch(i -> large.concern(get("page:" + i), 0))).isTrue();
    assertThat(IntStream.range(0, 100_000).filter(i -> large.concern(get("n:" + i), 0)).count())
        .isLessThanOrEqualTo(mostOf100000);
  }

  @Test
  void aKeyIsRememberedForTenToTwentyMinutes() {
    large.add(get("early"), minutes(0));
    large.add(get("late"), minutes(10) - 1);
    large.add(get("next"), minutes(10));

    assertThat(large.concern(get("late"), minutes(20) - 1)).isTrue();
    assertThat(large.concern(get("early"), minutes(20))).isFalse();

    large.add(get("last"), minutes(20));

    assertThat(large.concern(get("next"), minutes(30) - 1)).isTrue();
    assertThat(large.concern(get("next"), minutes(30))).isFalse();
    assertThat(large.concern(get("last"), minutes(40))).isFalse();
  }

  @ParameterizedTest
  @CsvSource({
    "MGET, 0, 100, true",
    "MGET, 99, 70, true",
    "MGET, 100, 100, false",
    "MGET, 0, 2, false",
    "GET, 0, 1, false",
    "DEL, 0, 100, false"
  })
  void aLargeReplyForManyKeysAffectsOnlySimilarCalls(
      Command name, int firstKey, int keys, boolean affected) {
    large.add(command(Command.MGET, 0, 100), 0);

    assertThat(large.concern(command(name, firstKey, keys), 0)).isEqualTo(affected);
  }

  @Test
  void aLargeKeyAffectsEveryCommandThatNamesIt() {
    large.add(get("k7"), 0);

    assertThat(large.concern(command(Command.MGET, 0, 10), 0)).isTrue();
  }
}
