package io.github.jedisfailover.internal.client.routing;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.client.routing.CommandTraits.Trait;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.search.SearchProtocol.SearchCommand;

class CommandTraitsTest {
  private static CommandArguments raw(String name) {
    return new CommandArguments(() -> name.getBytes(StandardCharsets.UTF_8));
  }

  @Test
  void eachTraitHasItsOwnBit() {
    assertThat(Trait.values()).hasSizeLessThanOrEqualTo(Long.SIZE);
  }

  @Test
  void aRawCommandIsFoundByItsNameInAnyCase() {
    assertThat(CommandTraits.has(raw("blPop"), Trait.BLOCKING_POP)).isTrue();
    assertThat(CommandTraits.has(raw("blPop"), Trait.POP)).isFalse();
  }

  @Test
  void someTraitsBelongOnlyToJedisConstants() {
    assertThat(CommandTraits.has(new CommandArguments(Command.GET), Trait.MULTIPLEXED)).isTrue();
    assertThat(CommandTraits.has(raw("GET"), Trait.MULTIPLEXED)).isFalse();
    assertThat(Trait.MULTIPLEXED.isIn(CommandTraits.ofName("GET"))).isFalse();
  }

  @Test
  void aPrefixCoversTheCommandsOfAModule() {
    assertThat(CommandTraits.has(new CommandArguments(SearchCommand.SEARCH), Trait.EXPENSIVE_READ))
        .isTrue();
    assertThat(CommandTraits.has(raw("ft.future"), Trait.EXPENSIVE_READ)).isTrue();
    assertThat(CommandTraits.has(raw("FTX"), Trait.EXPENSIVE_READ)).isFalse();
  }

  @Test
  void anUnknownCommandHasNoTraits() {
    assertThat(CommandTraits.of(raw("MY.COMMAND").getCommand())).isZero();
  }
}
