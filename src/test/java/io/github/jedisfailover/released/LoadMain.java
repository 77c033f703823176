package io.github.jedisfailover.released;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.Workload;
import io.github.jedisfailover.config.MonitorConfig;
import java.io.IOException;
import java.io.OutputStream;

/**
 * An application without a voter, which writes and reads until its standard input ends, and then
 * prints what became of its calls. Uses only what every release has, except for durable writes.
 */
public final class LoadMain {
  static final int WRITERS = 4;

  /** One value per write, so that one that was applied twice is there twice. */
  static final String WRITES = "writes";

  /** Starts the output line of each durable write that was acknowledged; the value follows. */
  static final String ACKNOWLEDGED = "acknowledged ";

  private LoadMain() {}

  /**
   * @param args nodes, voters (lists with commas), the prefix of its values, and whether writes are
   *     durable
   */
  public static void main(String[] args) throws IOException {
    MonitorConfig observer = MonitorConfig.builder().voters(args[1].split(",")).build();
    try (RedisFailoverClient client =
        RedisFailoverClient.builder().nodes(args[0].split(",")).monitor(observer).build()) {
      boolean durable = Boolean.parseBoolean(args[3]);
      Workload writes =
          Workload.start(
              "write",
              WRITERS,
              (thread, turn) -> {
                String value = args[2] + thread + ":" + turn;
                if (durable) {
                  client.durable().rpush(WRITES, value);
                  System.out.println(ACKNOWLEDGED + value);
                } else {
                  client.rpush(WRITES, value);
                }
              });
      Workload reads = Workload.start("read", WRITERS, (thread, turn) -> client.llen(WRITES));
      try (writes;
          reads) {
        System.in.transferTo(OutputStream.nullOutputStream()); // until whoever started it closes it
      }
      print("writes", writes);
      print("reads", reads);
    }
  }

  private static void print(String what, Workload calls) {
    System.out.printf(
        "%s %d %d %d %s%n",
        what, calls.answered(), calls.unknown(), calls.longestMillis(), calls.failures());
  }
}
