package io.github.jedisfailover.released;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.Workload;
import io.github.jedisfailover.config.MonitorConfig;
import io.github.jedisfailover.exceptions.OutcomeUnknownException;
import io.github.jedisfailover.metrics.FailoverMetrics;
import io.github.jedisfailover.metrics.MeterDefinition;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.function.DoubleSupplier;

/**
 * An application without a voter that writes and reads until its standard input is closed, and then
 * prints the outcomes of its calls. It uses only the API of the first release, except for durable
 * writes, node election, presets and {@code retryWrites}.
 */
public final class LoadMain {
  static final int WRITERS = 4;

  /**
   * Each write appends a unique value to this list, so a duplicate shows that it was applied twice.
   */
  static final String WRITES = "writes";

  /** Starts the output line of each durable write that was acknowledged; the value follows. */
  static final String ACKNOWLEDGED = "acknowledged ";

  /** Starts the output line of each durable write with an unknown outcome; the message follows. */
  static final String UNKNOWN = "unknown ";

  /** Starts the output line that answers each byte on standard input. */
  static final String STATUS = "status ";

  /** The system property that enables {@code retryWrites}. */
  static final String RETRY_WRITES = "load.retryWrites";

  /** The system property with the name of a preset, or an empty string for none. */
  static final String PRESET = "load.preset";

  private LoadMain() {}

  /**
   * @param args nodes, voters (lists with commas), the prefix of its values, and whether writes are
   *     durable. An empty list of voters selects node election.
   */
  public static void main(String[] args) throws IOException {
    boolean durable = Boolean.parseBoolean(args[3]);
    LeaderGauge gauge = new LeaderGauge();
    RedisFailoverClient.Builder builder = RedisFailoverClient.builder().nodes(args[0].split(","));
    String preset = System.getProperty(PRESET, "");
    if (!preset.isEmpty()) {
      builder.settings(Map.of("preset", preset));
    }
    if (args[1].isEmpty()) {
      builder
          .settings(preset.isEmpty() ? Map.of("election", "nodes", "downAfter", "5s") : Map.of())
          .settings(Map.of("copies", durable ? "1" : "0"))
          .startTimeout(Duration.ofMinutes(1))
          .callTimeout(Duration.ofMinutes(1))
          .metrics(gauge);
    } else {
      builder.monitor(MonitorConfig.builder().voters(args[1].split(",")).build());
    }
    if (Boolean.getBoolean(RETRY_WRITES)) {
      builder.retryWrites(true);
    }
    try (RedisFailoverClient client = builder.build()) {
      Workload writes =
          Workload.start(
              "write",
              WRITERS,
              (thread, turn) -> {
                String value = args[2] + thread + ":" + turn;
                if (durable) {
                  writeDurably(client, value);
                } else {
                  client.rpush(WRITES, value);
                }
              });
      Workload reads = Workload.start("read", WRITERS, (thread, turn) -> client.llen(WRITES));
      try (writes;
          reads) {
        while (System.in.read() >= 0) {
          System.out.println(STATUS + gauge.role() + " " + client.health().reasons());
        }
      }
      print("writes", writes);
      print("reads", reads);
    }
  }

  private static void writeDurably(RedisFailoverClient client, String value) {
    try {
      client.durable().rpush(WRITES, value);
      System.out.println(ACKNOWLEDGED + value);
    } catch (OutcomeUnknownException e) {
      System.out.println(UNKNOWN + e.getMessage());
      throw e;
    }
  }

  private static final class LeaderGauge implements FailoverMetrics {
    private volatile DoubleSupplier leader = () -> 0;

    @Override
    public void gauge(MeterDefinition meter, DoubleSupplier value, String... tags) {
      if (meter.meter().equals("jedis.failover.election.leader")) {
        leader = value;
      }
    }

    String role() {
      return leader.getAsDouble() > 0 ? "leader" : "follower";
    }
  }

  private static void print(String what, Workload calls) {
    System.out.printf(
        "%s %d %d %d %s%n",
        what, calls.answered(), calls.unknown(), calls.longestMillis(), calls.failures());
  }
}
