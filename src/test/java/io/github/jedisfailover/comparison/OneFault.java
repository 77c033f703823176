package io.github.jedisfailover.comparison;

import com.google.gson.Gson;
import io.github.jedisfailover.testing.RedisNode;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/**
 * One run of {@link SideBySide}. It uses a new JVM because a real failover executes code that is
 * not warmed up. The last line of output contains the {@link Figures} as JSON.
 */
public final class OneFault {
  private static final long WARM_SECONDS = 3;
  private static final long RECOVERY_SECONDS = 5;

  private OneFault() {}

  /**
   * @param args the client, the fault, its duration in seconds and the writer, as in the options of
   *     {@link SideBySide}
   */
  public static void main(String[] args) throws InterruptedException {
    ClientOption client = ClientOption.parse(args[0]);
    Fault fault = Fault.valueOf(args[1].toUpperCase(Locale.ROOT));
    Figures figures;
    try (Deployment redis = new Deployment(client);
        Subject.Session own = client.subject().connect(redis);
        Subject.Session other = args[3].equals("other") ? Subject.JEDIS.connect(redis) : null) {
      Load load =
          new Load(other == null ? own : new Subject.Session(other.write(), own.read(), () -> {}));
      figures = run(redis, load, fault, Long.parseLong(args[2]));
    }
    System.out.println(new Gson().toJson(figures));
  }

  private static Figures run(Deployment redis, Load load, Fault fault, long seconds)
      throws InterruptedException {
    redis.group().awaitReplicated();
    long struck;
    boolean replaced;
    try (load) {
      load.start();
      TimeUnit.SECONDS.sleep(WARM_SECONDS);
      RedisNode master = redis.group().master();
      List<RedisNode> replicas = redis.group().replicas();
      struck = System.nanoTime();
      fault.strike(redis, master);
      TimeUnit.NANOSECONDS.sleep(struck + TimeUnit.SECONDS.toNanos(seconds) - System.nanoTime());
      replaced = replicas.stream().anyMatch(node -> "master".equals(node.role()));
      fault.end(redis, master);
      TimeUnit.SECONDS.sleep(Math.min(seconds / 3, RECOVERY_SECONDS));
    }
    return Figures.of(struck, replaced, load.writes(), load.reads());
  }
}
