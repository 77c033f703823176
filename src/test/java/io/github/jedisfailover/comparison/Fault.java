package io.github.jedisfailover.comparison;

import io.github.jedisfailover.testing.RedisNode;
import java.time.Duration;
import java.util.function.BiConsumer;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.util.SafeEncoder;

/** A fault that is injected into the master. */
enum Fault {
  /** No fault. This baseline shows the delays that the machine itself causes. */
  NONE((redis, master) -> {}),
  /** The master's process is killed. */
  KILL((redis, master) -> master.kill()),

  /** The master is paused with SIGSTOP. */
  STOP((redis, master) -> master.freeze()),

  /** The master runs one command for {@link #SLOW_SECONDS}, which is less than hungAfter. */
  SLOW((redis, master) -> runCommand(master, Fault.SLOW_SECONDS)),

  /** The master runs one command for {@link #SLOWER_SECONDS}, which is more than hungAfter. */
  SLOWER((redis, master) -> runCommand(master, Fault.SLOWER_SECONDS)),

  /** A network partition separates the master from the replicas, monitors and clients. */
  CUT(Deployment::isolate);

  static final int SLOW_SECONDS = 8;
  static final int SLOWER_SECONDS = 15;

  /** With the {@link ReadmeSettings}, a hung master is replaced after this time. */
  private static final int HUNG_AFTER_SECONDS = 10;

  private final BiConsumer<Deployment, RedisNode> strike;

  Fault(BiConsumer<Deployment, RedisNode> strike) {
    this.strike = strike;
  }

  private static void runCommand(RedisNode master, int seconds) {
    try (Jedis jedis = new Jedis(master.address().host(), master.port(), 2_000 * seconds)) {
      jedis.sendCommand(() -> SafeEncoder.encode("DEBUG"), "SLEEP", Integer.toString(seconds));
    }
  }

  /** Returns how long the fault must last, so that every client can recover from it. */
  long seconds(Duration detection) {
    return switch (this) {
      case SLOW -> SLOW_SECONDS + 1;
      case SLOWER -> SLOWER_SECONDS + 1;
      case STOP -> Math.max(HUNG_AFTER_SECONDS, detection.toSeconds()) + 10;
      default -> detection.toSeconds() + 8;
    };
  }

  void strike(Deployment redis, RedisNode master) {
    strike.accept(redis, master);
  }

  /** Ends the fault. The node returns in the master role, without its data if it was killed. */
  void end(Deployment redis, RedisNode master) {
    if (!master.isAlive()) {
      master.start();
    } else if (master.isFrozen()) {
      master.thaw();
    }
    redis.endCut();
  }
}
