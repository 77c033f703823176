package io.github.jedisfailover.comparison.sentinel;

import io.github.jedisfailover.matrix.Server;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** A server release that a scenario can require. */
enum Release {
  REDIS_6_2("Redis 6.2"),
  REDIS_7_0("Redis 7.0"),
  REDIS_8_0("Redis 8.0"),
  VALKEY_8_1("Valkey 8.1");

  private final String title;

  Release(String title) {
    this.title = title;
  }

  /** Returns the executables of the releases that the compatibility matrix finds. */
  static Map<Release, Path> available(Path scratch) {
    List<Server> servers = Server.all(scratch);
    Map<Release, Path> programs = new EnumMap<>(Release.class);
    for (Release release : values()) {
      servers.stream()
          .filter(server -> server.name().equals(release.title))
          .flatMap(server -> server.program().stream())
          .forEach(program -> programs.put(release, program));
    }
    return programs;
  }

  /** Returns the release with a version such as {@code 6.2}. */
  static Release withVersion(String version) {
    return Arrays.stream(values())
        .filter(release -> release.title.endsWith(" " + version))
        .findFirst()
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    "The version must be that of " + List.of(values()) + ", but was " + version));
  }

  @Override
  public String toString() {
    return title;
  }
}
