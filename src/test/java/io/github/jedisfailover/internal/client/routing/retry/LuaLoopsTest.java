package io.github.jedisfailover.internal.client.routing.retry;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LuaLoopsTest {
  /** Each of these is complete, and has words of loops only in names, strings and comments. */
  private static final List<String> HARMLESS =
      List.of(
          "return redis.call('incr', KEYS[1])",
          "-- Wait for a while, and don't repeat.\n",
          "-- for\r",
          "--[[ for\nwhile ]]",
          "--[==[ ]] for ]=] while ]==]",
          "--[ for\n",
          "local a = 'for \\' while'",
          "local a = \"it's for \\\\\"",
          "local a = '--[['",
          "local a = [[ ' for ]]",
          "local a = [=[ ]] for ]=]",
          "local a = t[b[1]] - -1",
          "local for_user, while2, before = 1, 2, string.format('%d', 3)");

  @ParameterizedTest
  @ValueSource(
      strings = {
        "while true do end",
        "for i=1,math.huge do end",
        "repeat until false",
        "local function f() return f() end f()",
        "loadstring('while true do end')()",
        "#!lua name=it's\nwhile true do end",
        "local a = 1;while(true)do end"
      })
  void findsALoop(String script) {
    assertThat(LuaLoops.arePossibleIn(script)).isTrue();
  }

  @Test
  void commentsAndStringsNeitherCountNorHideALoop() {
    Random random = new Random(114);
    for (int run = 0; run < 2_000; run++) {
      StringBuilder script = new StringBuilder();
      random.ints(4, 0, HARMLESS.size()).forEach(i -> script.append(HARMLESS.get(i)).append(' '));

      assertThat(LuaLoops.arePossibleIn(script.toString())).as("%s", script).isFalse();
      assertThat(LuaLoops.arePossibleIn(script + "while true do end")).as("%s", script).isTrue();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "'for", "'\\", "--", "--[[ for", "[=[ for ]]", "[==", "#!"})
  void anIncompleteTextHasNoLoop(String script) {
    assertThat(LuaLoops.arePossibleIn(script)).isFalse();
  }
}
