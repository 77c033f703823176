package io.github.jedisfailover.bench;

import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Pipeline;

/** The keys that hold values of one size. */
record Values(String value, List<String> keys) {

  private static final int MOST_KEYS = 1_000;
  private static final int MOST_BYTES = 20_000_000;

  static Values ofSize(int bytes) {
    List<String> keys =
        IntStream.range(0, Math.max(1, Math.min(MOST_KEYS, MOST_BYTES / bytes)))
            .mapToObj(i -> "value:" + bytes + ":" + i)
            .toList();
    return new Values("v".repeat(bytes), keys);
  }

  void prepare(Jedis master) {
    try (Pipeline pipeline = master.pipelined()) {
      keys.forEach(key -> pipeline.set(key, value));
    }
  }

  String anyKey() {
    return keys.get(ThreadLocalRandom.current().nextInt(keys.size()));
  }

  static String counterOf(String key) {
    return key + ":count";
  }

  int bytes() {
    return value.length();
  }
}
