package io.github.jedisfailover.bench;

import io.github.jedisfailover.testing.RedisBinary;
import io.github.jedisfailover.testing.RedisServers;
import java.io.IOException;
import java.lang.module.ModuleDescriptor.Version;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Starts {@link CacheCost} with a server that Jedis' cache accepts. It gets a JVM of its own, so
 * that the other benchmarks do not influence how its code is compiled.
 */
final class CacheLauncher {
  private static final Version OLDEST_FOR_JEDIS = Version.parse("7.4.0");
  private static final Path UNPACKED = Path.of("target", "servers", "redis-8.0", "redis-server");

  private CacheLauncher() {}

  static void run(String[] args) throws IOException, InterruptedException {
    try (RedisServers servers = RedisServers.open()) {
      RedisBinary usual = servers.binary();
      Optional<Path> server =
          isAccepted(usual)
              ? Optional.of(usual.path())
              : Optional.of(UNPACKED).filter(Files::isExecutable);
      if (server.isPresent()) {
        Benchmarks.fork(CacheCost.class, args, "-Dredis.server=" + server.get().toAbsolutePath());
      } else {
        System.out.printf(
            "%nClient-side cache: skipped, because Jedis' cache needs Redis 7.4 or later, and %s is %s %s.%n"
                + "Run .ci/newer-servers to unpack Redis 8 into target/servers, or set REDIS_SERVER to a newer redis-server.%n",
            usual.path(), usual.serverName(), usual.version());
      }
    }
  }

  /** Jedis rejects every version of Valkey. */
  private static boolean isAccepted(RedisBinary server) {
    return server.serverName().equals("Redis")
        && Version.parse(server.version()).compareTo(OLDEST_FOR_JEDIS) >= 0;
  }
}
