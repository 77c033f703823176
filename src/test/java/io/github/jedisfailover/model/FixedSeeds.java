package io.github.jedisfailover.model;

import io.github.jedisfailover.testsupport.Seeds;
import java.util.List;

/** The seeds that {@link ClientModelIT} runs by default, separated by commas. */
final class FixedSeeds {
  /**
   * This seed has the README's settings, and twice freezes the master under small writes. It nearly
   * always retries one, while a crash often finds none that the next master lacks.
   */
  static final long LIKELY_RETRY = 1_065_755;

  /**
   * These seeds cover all conditions, client types and durabilities, a paused JVM, and a leader of
   * node election that is closed as the master crashes. Two use the cache, and those from 4000000
   * on add trials. Seed 5192386 has concurrent slow reads under {@code within} after a fast run,
   * and a stall with every style of write. Those from 6000000 on interrupt durable writes of every
   * client type. Most of them have found a fault. Any change to the order of the draws gives them
   * other scenarios, so check what they cover after such a change.
   */
  private static final String WITHOUT_RETRY_WRITES =
      "12,13,32,39,40,47,136,138,451,567,1000006,1000011,2000020,2000039,4000000,4000004,4000005,4000008,4000009,5192386"
          + ",6000002,6000003,6000010,6000016,6000045";

  /**
   * These seeds have failovers under load, a stall, and a comparison with plain Jedis. The last one
   * reads through a {@code RedisClient}'s pipeline under {@code within} after a demotion.
   */
  private static final String WITH_RETRY_WRITES =
      "35,205,1000010,1000042,1000098,1000138,1000146,1001241,4000002";

  /** These seeds use {@code asPool()} with the README's settings, in failovers and switchovers. */
  private static final String AS_POOL_WITH_README = "7005157,7188674";

  /** These seeds use a {@code JedisFailoverPool} in switchovers and failovers. */
  private static final String LIMITED_POOL = "1000170,1000211";

  /** These add a comparison with plain Jedis, a view's durability, the cache, and trials. */
  private static final String AS_POOL = "7000000,7000002,7000016,7000019";

  /**
   * One seed each with voters, substitutes, node election, {@code retryWrites} with {@code async},
   * the README's settings, and interrupts of platform threads.
   */
  private static final String GATE_ROUND = "12,1000006,1000011,35,1001241,6000016";

  private FixedSeeds() {}

  static String of(Seeds.Tier tier) {
    return tier == Seeds.Tier.GATE
        ? String.join(",", GATE_ROUND, AS_POOL_WITH_README)
        : String.join(
            ",",
            WITHOUT_RETRY_WRITES,
            WITH_RETRY_WRITES,
            AS_POOL_WITH_README,
            LIMITED_POOL,
            AS_POOL);
  }

  /** These seeds never draw the setting, so that they keep the scenarios that found faults. */
  static boolean isWithoutRetryWrites(long seed) {
    return List.of(WITHOUT_RETRY_WRITES.split(",")).contains(Long.toString(seed));
  }
}
