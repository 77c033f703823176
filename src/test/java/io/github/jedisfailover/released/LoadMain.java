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
 * prints the outcomes of its calls. It also runs on the latest release.
 */
public final class LoadMain {
  static final int WRITERS = 4;

  /**
   * Each write appends a unique value to this list, so a duplicate shows that it was applied twice.
   */
  static final String WRITES = "writes";

  /** Starts the output line of each write that was acknowledged; the value follows. */
  static final String ACKNOWLEDGED = "acknowledged ";

  /** Starts the output line of each write with an unknown outcome; the message follows. */
  static final String UNKNOWN = "unknown ";

  /** Starts the output line that answers each byte on standard input. */
  static final String STATUS = "status ";

  private LoadMain() {}

  /**
   * @param args nodes, voters (lists with commas), the prefix of its values, whether it writes with
   *     {@code durable()}, and an optional {@code name=value}. An empty list of voters selects node
   *     election.
   */
  public static void main(String[] args) throws IOException {
    boolean durable = Boolean.parseBoolean(args[3]);
    LeaderGauge gauge = new LeaderGauge();
    RedisFailoverClient.Builder builder = RedisFailoverClient.builder().nodes(args[0].split(","));
    if (!args[4].isEmpty()) {
      String[] setting = args[4].split("=");
      builder.settings(Map.of(setting[0], setting[1]));
    }
    if (args[1].isEmpty()) {
      // A busy machine must not end a call, because the tests permit no failed call.
      builder.startTimeout(Duration.ofMinutes(1)).callTimeout(Duration.ofMinutes(1)).metrics(gauge);
      if (durable) {
        builder.settings(Map.of("copies", "1"));
      }
    } else {
      builder.monitor(MonitorConfig.builder().voters(args[1].split(",")).build());
    }
    try (RedisFailoverClient client = builder.build()) {
      Workload writes =
          Workload.start(
              "write",
              WRITERS,
              (thread, turn) -> write(client, durable, args[2] + thread + ":" + turn));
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

  private static void write(RedisFailoverClient client, boolean durable, String value) {
    try {
      if (durable) {
        client.durable().rpush(WRITES, value);
      } else {
        client.rpush(WRITES, value);
      }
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
