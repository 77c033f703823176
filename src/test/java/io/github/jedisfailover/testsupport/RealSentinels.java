package io.github.jedisfailover.testsupport;

import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.testing.LocalMonitors;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.topology.NodeAddress;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Three Sentinels of the servers' own release that watch a group, with a quorum of two. */
public final class RealSentinels implements AutoCloseable {
  private final List<RealSentinel> all = new ArrayList<>();

  private RealSentinels() {}

  /**
   * Starts the Sentinels, and waits until they have discovered each other and the replicas.
   *
   * @param line an additional line for their configuration files
   */
  public static RealSentinels start(RedisServers servers, RedisGroup group, String line) {
    return start(servers, group, line, Duration.ofSeconds(1));
  }

  public static RealSentinels start(
      RedisServers servers, RedisGroup group, String line, Duration downAfter) {
    RealSentinels sentinels = new RealSentinels();
    try {
      for (int i = 0; i < 3; i++) {
        sentinels.all.add(one(servers, group.master().address(), line, downAfter));
      }
      await("they know each other and the replicas")
          .atMost(Waits.DEFAULT)
          .until(
              () ->
                  sentinels.see("num-slaves", group.nodes().size() - 1)
                      && sentinels.see("num-other-sentinels", 2));
      return sentinels;
    } catch (RuntimeException e) {
      sentinels.close();
      throw e;
    }
  }

  private static RealSentinel one(
      RedisServers servers, NodeAddress master, String line, Duration downAfter) {
    int port = servers.ports().any(RedisServers.LOOPBACK);
    Path directory = servers.scratch("sentinel-" + port);
    Path file = directory.resolve("sentinel.conf");
    String group = "sentinel %s " + LocalMonitors.NAME + " ";
    try {
      Files.write(
          file,
          List.of(
              "port " + port,
              "bind 127.0.0.1",
              "dir " + directory,
              line,
              group.formatted("monitor") + master.host() + " " + master.port() + " 2",
              group.formatted("down-after-milliseconds") + downAfter.toMillis(),
              group.formatted("failover-timeout") + "5000"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return RealSentinel.startBy(servers.binary().path(), file, port);
  }

  private boolean see(String field, int number) {
    return all.stream().allMatch(s -> s.master(LocalMonitors.NAME, field).equals("" + number));
  }

  public List<NodeAddress> addresses() {
    return all.stream().map(RealSentinel::address).toList();
  }

  @Override
  public void close() {
    all.forEach(RealSentinel::close);
  }
}
