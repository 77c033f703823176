package io.github.jedisfailover.matrix;

import io.github.jedisfailover.internal.testkit.CarriedServer;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * A server in the compatibility matrix.
 *
 * @param name the product and its expected release
 * @param program the executable, or empty if it is unavailable on this machine
 * @param missing the reason to report if the executable is unavailable
 */
public record Server(String name, Optional<Path> program, String missing) {
  /** The directory into which {@code .ci/newer-servers} unpacks the servers. */
  private static final Path UNPACKED = Path.of("target", "servers").toAbsolutePath();

  /** Returns all servers, oldest first. */
  public static List<Server> all(Path scratch) {
    return List.of(
        carried(scratch),
        new Server("Redis 7.0", onPath(), "no redis-server on the PATH"),
        unpacked("Redis 8.0", "redis-8.0/redis-server", "complete"),
        unpacked("Valkey 8.1", "valkey-8.1/valkey-server", "complete"),
        unpacked("Redis 8.8", "redis-8.8/redis-server", "redis-8.8"),
        unpacked("Valkey 9.1", "valkey-9.1/valkey-server", "valkey-9.1"));
  }

  private static Server carried(Path scratch) {
    String name = "Redis 6.2";
    try {
      return new Server(name, Optional.of(CarriedServer.unpack(scratch)), "");
    } catch (IllegalStateException e) {
      return new Server(name, Optional.empty(), e.getMessage());
    }
  }

  private static Optional<Path> onPath() {
    return Arrays.stream(System.getenv("PATH").split(File.pathSeparator))
        .map(directory -> Path.of(directory, "redis-server"))
        .filter(Files::isExecutable)
        .findFirst();
  }

  /** The script creates {@code marker} after it has checked that the program starts. */
  private static Server unpacked(String name, String program, String marker) {
    Optional<Path> there =
        Optional.of(UNPACKED.resolve(program)).filter(p -> Files.exists(UNPACKED.resolve(marker)));
    return new Server(name, there, ".ci/newer-servers did not get " + name);
  }
}
