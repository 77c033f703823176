package io.github.jedisfailover.acceptance.reads;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.abort;

import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.topology.NodeAddress;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import redis.clients.jedis.Jedis;

/** A real replica whose wall clock is shifted by a preloaded library. */
final class SkewedReplica implements AutoCloseable {
  private static final String CLOCK =
      """
      #include <sys/time.h>
      #include <time.h>
      int gettimeofday(struct timeval *result, void *zone) {
        struct timespec real;
        clock_gettime(CLOCK_REALTIME, &real);
        result->tv_sec = real.tv_sec + SHIFT;
        result->tv_usec = real.tv_nsec / 1000;
        return 0;
      }
      time_t time(time_t *result) {
        struct timeval now;
        gettimeofday(&now, 0);
        if (result) *result = now.tv_sec;
        return now.tv_sec;
      }
      """;

  final NodeAddress address;
  private final Process process;

  SkewedReplica(RedisServers servers, RedisNode master, int seconds)
      throws IOException, InterruptedException {
    Path directory = servers.scratch("skewed" + seconds);
    address = new NodeAddress(RedisServers.LOOPBACK, servers.ports().any(RedisServers.LOOPBACK));
    List<String> settings =
        List.of(
            "bind " + address.host(),
            "port " + address.port(),
            "dir " + directory,
            "logfile log",
            "replicaof " + master.address().host() + " " + master.port());
    Path file = Files.write(directory.resolve("redis.conf"), settings);
    ProcessBuilder server = new ProcessBuilder(servers.binary().path().toString(), file.toString());
    server.environment().put("LD_PRELOAD", compile(directory, seconds));
    process = server.start();
  }

  private static String compile(Path directory, int seconds)
      throws IOException, InterruptedException {
    String source = Files.writeString(directory.resolve("clock.c"), CLOCK).toString();
    String library = directory.resolve("clock.so").toString();
    ProcessBuilder builder =
        new ProcessBuilder("gcc", "-shared", "-fPIC", "-DSHIFT=" + seconds, "-o", library, source);
    Process gcc;
    try {
      gcc = builder.redirectErrorStream(true).start();
    } catch (IOException e) {
      return abort("needs gcc");
    }
    String output = new String(gcc.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(gcc.waitFor()).as(output).isZero();
    return library;
  }

  void awaitLink() {
    await()
        .ignoreExceptions()
        .until(
            () -> {
              try (Jedis direct = new Jedis(address.host(), address.port())) {
                return direct.info("replication").contains("master_link_status:up");
              }
            });
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}
