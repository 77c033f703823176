package io.github.jedisfailover.internal.client.routing;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Protocol.Command;

class KeyAffinityTest {
  private static int of(String line) {
    String[] words = line.split(" ");
    CommandArguments read = new CommandArguments(() -> words[0].getBytes(StandardCharsets.UTF_8));
    Arrays.stream(words).skip(1).forEach(read::add);
    return KeyAffinity.of(read);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "HGETALL k",
        "hkeys k",
        "HVALS k",
        "SMEMBERS k",
        "SINTER k l",
        "SUNION k l",
        "SDIFF k l",
        "KEYS k",
        "DUMP k",
        "SORT_RO k LIMIT 0 9 by nosort",
        "EVAL_RO text 1 k",
        "EVALSHA sha 2 k l argument",
        "FCALL_RO name 10 k",
        "TOPK.LIST k",
        "TDIGEST.QUANTILE k 0.5",
        "TS.RANGE k - +",
        "VSIM k ELE a",
        "FT.SUGGET k prefix"
      })
  void theFirstKeyDecides(String read) {
    assertThat(of(read))
        .isNotNegative()
        .isEqualTo(KeyAffinity.of(new CommandArguments(Command.HKEYS).key("k")));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "GET k",
        "HGET k field",
        "ZRANGE k 0 -1",
        "SRANDMEMBER k 5",
        "SORT_RO by ALPHA",
        "EVAL_RO text 0",
        "FCALL_RO name 0 argument",
        "HGETALL"
      })
  void otherReadsHaveNone(String read) {
    assertThat(of(read)).isEqualTo(KeyAffinity.NONE);
  }

  @ParameterizedTest
  @ValueSource(strings = {"FT.SEARCH %s %s", "ft.aggregate %s %s", "FT.HYBRID %s SEARCH %s VSIM"})
  void theIndexAndTheQueryDecideForASearch(String form) {
    int firstPage = of(form.formatted("books", "red") + " LIMIT 0 10");

    assertThat(firstPage)
        .isNotNegative()
        .isEqualTo(of(form.formatted("books", "red") + " LIMIT 10 10"))
        .isNotEqualTo(of(form.formatted("books", "blue")))
        .isNotEqualTo(of(form.formatted("films", "red")));
  }

  @ParameterizedTest
  @ValueSource(strings = {"FT.SEARCH", "FT.SEARCH books", "FT.HYBRID books SEARCH"})
  void anIncompleteSearchIsLeftToTheServer(String read) {
    assertThat(of(read)).isGreaterThanOrEqualTo(KeyAffinity.NONE);
  }

  /** Clients of different releases must select the same node. */
  @Test
  void theHashIsFixed() {
    assertThat(of("HVALS products")).isEqualTo(1_944_353_964);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4, 6, 10, 11, 31, 100, 1_024})
  void numberedKeysAreSpreadEvenly(int stride) {
    for (int nodes = 2; nodes <= 5; nodes++) {
      int[] keys = new int[nodes];
      for (int i = 0; i < 1_000; i++) {
        keys[of("HGETALL user:" + i * stride) % nodes]++;
      }
      assertThat(Arrays.stream(keys).min().orElseThrow()).isGreaterThan(800 / nodes);
    }
  }
}
