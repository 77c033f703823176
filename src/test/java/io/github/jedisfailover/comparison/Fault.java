package io.github.jedisfailover.comparison;

import io.github.jedisfailover.testing.RedisNode;
import java.util.function.BiConsumer;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.util.SafeEncoder;

/** What happens to the master. */
enum Fault {
  /** Nothing: what the machine itself does to the callers. */
  NONE((redis, master) -> {}),
  /** Its process dies. */
  KILL((redis, master) -> master.kill()),

  /** It stands still. */
  STOP((redis, master) -> master.freeze()),

  /** It runs one command for {@link #SLOW_SECONDS}. */
  SLOW((redis, master) -> runSlowCommand(master)),

  /** It is cut off from everybody: replicas, monitors and clients. */
  CUT(Deployment::isolate);

  static final int SLOW_SECONDS = 10;

  private final BiConsumer<Deployment, RedisNode> strike;

  Fault(BiConsumer<Deployment, RedisNode> strike) {
    this.strike = strike;
  }

  private static void runSlowCommand(RedisNode master) {
    try (Jedis jedis = new Jedis(master.address().host(), master.port(), 2_000 * SLOW_SECONDS)) {
      jedis.sendCommand(() -> SafeEncoder.encode("DEBUG"), "SLEEP", Integer.toString(SLOW_SECONDS));
    }
  }

  void strike(Deployment redis, RedisNode master) {
    strike.accept(redis, master);
  }

  /** It comes back and believes to be the master; a killed one has lost its data. */
  void end(Deployment redis, RedisNode master) {
    if (!master.isAlive()) {
      master.start();
    } else if (master.isFrozen()) {
      master.thaw();
    }
    redis.endCut();
  }
}
