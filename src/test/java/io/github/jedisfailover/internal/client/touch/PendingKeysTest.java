package io.github.jedisfailover.internal.client.touch;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.base.text.NodeInfo;
import io.github.jedisfailover.internal.client.touch.PendingKeys.Key;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redis.clients.jedis.CommandArguments;

/** Checks which keys the bounds keep, and the commands that are made of them. */
class PendingKeysTest {
  private final PendingKeys pending = new PendingKeys();

  private void read(String prefix, int from, int to) {
    for (int i = from; i < to; i++) {
      pending.add(0, (prefix + i).getBytes(UTF_8));
    }
  }

  private static List<String> names(List<Key> keys, String prefix) {
    return keys.stream()
        .map(key -> new String(key.name, UTF_8))
        .filter(name -> name.startsWith(prefix))
        .toList();
  }

  private static List<String> words(CommandArguments command) {
    List<String> words = new ArrayList<>();
    command.forEach(word -> words.add(new String(word.getRaw(), UTF_8)));
    return words;
  }

  private List<List<String>> batch(Eviction eviction) {
    return TouchBatch.commands(pending.drain(), eviction, 0).stream()
        .map(PendingKeysTest::words)
        .toList();
  }

  private static List<String> keysOf(List<List<String>> batch) {
    return batch.stream().flatMap(command -> command.stream().skip(1)).toList();
  }

  @ParameterizedTest
  @CsvSource({
    "1, allkeys-lru, LRU",
    "1, volatile-lru, LRU",
    "1, allkeys-lfu, LFU",
    "99999999999, volatile-lfu, LFU",
    "0, allkeys-lru, IGNORES_READS",
    "1, allkeys-lrm, IGNORES_READS",
    "1, allkeys-random, IGNORES_READS",
    "1, volatile-ttl, IGNORES_READS",
    "1, noeviction, IGNORES_READS"
  })
  void onlyLruAndLfuWithALimitNeedTouches(long limit, String policy, Eviction expected) {
    String info = "# Memory\r\nmaxmemory:" + limit + "\r\nmaxmemory_policy:" + policy + "\r\n";
    assertThat(Eviction.of(NodeInfo.parse(info))).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"LRU, 40, 1", "LFU, 3, 3", "LFU, 40, 16"})
  void lruNeedsAKeyOnceAndLfuOncePerRead(Eviction eviction, int reads, int touches) {
    IntStream.range(0, reads).forEach(any -> read("k", 0, 1));
    assertThat(keysOf(batch(eviction))).hasSize(touches).containsOnly("k0");
    assertThat(batch(eviction)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"0, 250", "4096, 250", "8192, 500", "16384, 1000"})
  void aLargeBatchDelaysTheNext(int keys, long millis) {
    assertThat(TouchBatch.pauseMillis(keys)).isEqualTo(millis);
  }

  @Test
  void theCallerMayReuseItsArray() {
    byte[] name = {'a'};
    pending.add(0, name);
    name[0] = 'b';
    pending.add(0, name);
    assertThat(keysOf(batch(Eviction.LRU))).containsExactlyInAnyOrder("a", "b");
  }

  @Test
  void anotherDatabaseIsSelectedOnlyForItsKeys() {
    read("k", 0, 1);
    pending.add(3, "k0".getBytes(UTF_8));
    assertThat(batch(Eviction.LRU))
        .map(command -> String.join(" ", command))
        .containsExactly("TOUCH k0", "SELECT 3", "TOUCH k0", "SELECT 0");
  }

  @Test
  void popularKeysWinAgainstAMillionOthersThatCameFirst() {
    read("rare", 0, 1_000_000);
    for (int i = 0; i < 4; i++) {
      read("popular", 0, 300);
      read("later", i * 1_000, (i + 1) * 1_000);
    }
    read("last", 0, 200_000);
    List<Key> keys = pending.drain();
    assertThat(keys).hasSize(PendingKeys.SLOTS);
    // Two popular keys can compete for one slot.
    assertThat(names(keys, "popular")).hasSizeGreaterThan(285);
  }

  @Test
  void noKeyLosesInEveryBatchBecauseOfItsPlaceInTheOrder() {
    Set<String> sent = new HashSet<>();
    for (int batch = 0; batch < 40; batch++) {
      read("first", 0, 100);
      read("middle", 0, 3 * PendingKeys.SLOTS);
      read("last", 0, 100);
      List<Key> keys = pending.drain();
      sent.addAll(names(keys, "first"));
      sent.addAll(names(keys, "last"));
    }
    assertThat(sent).hasSize(200);
  }

  @Test
  void longKeysAreBoundedAndLeaveRoomForShortOnes() {
    read("x".repeat(PendingKeys.MAX_KEY_BYTES), 0, 1);
    read("y".repeat(10_000), 0, 1_000);
    read("short", 0, 1_000);
    List<Key> keys = pending.drain();
    assertThat(names(keys, "x")).isEmpty();
    assertThat(names(keys, "y").size()).isEqualTo(PendingKeys.LONG_KEYS_BYTES / 10_003);
    assertThat(names(keys, "short")).hasSize(1_000);
    read("y".repeat(10_000), 0, 1);
    assertThat(pending.drain()).as("the next batch").hasSize(1);
  }

  @ParameterizedTest
  @CsvSource({"1, 4000", "10000, 100"})
  void theBoundsOfABatchDropOnlyRepetitions(int length, int keys) {
    IntStream.range(0, 16).forEach(any -> read("k".repeat(length), 0, keys));
    List<List<String>> batch = batch(Eviction.LFU);
    List<String> touched = keysOf(batch);
    assertThat(new HashSet<>(touched).size()).isEqualTo(keys);
    assertThat(touched.size()).isBetween(2 * keys, TouchBatch.MAX_TOUCHES);
    assertThat(bytes(touched)).isLessThanOrEqualTo(TouchBatch.MAX_BYTES);
    for (List<String> command : batch) {
      assertThat(command.size() - 1).isLessThanOrEqualTo(TouchBatch.KEYS_PER_COMMAND);
      assertThat(bytes(keysOf(List.of(command)))).isLessThanOrEqualTo(TouchBatch.BYTES_PER_COMMAND);
    }
  }

  private static int bytes(List<String> keys) {
    return keys.stream().mapToInt(String::length).sum();
  }

  @Test
  void noBinaryKeyLosesInEveryBatch() {
    Set<Long> seen = new HashSet<>();
    for (int batch = 0; batch < 5; batch++) {
      for (long id = 0; id < 8_000; id++) {
        pending.add(0, ByteBuffer.allocate(Long.BYTES).putLong(id).array());
      }
      pending.drain().forEach(key -> seen.add(ByteBuffer.wrap(key.name).getLong()));
    }
    assertThat(seen.size()).isEqualTo(8_000);
  }
}
