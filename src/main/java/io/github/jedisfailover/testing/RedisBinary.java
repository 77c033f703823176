package io.github.jedisfailover.testing;

import io.github.jedisfailover.internal.base.runtime.DaemonThreads;
import io.github.jedisfailover.internal.testkit.CarriedServer;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The server to start, of Redis or Valkey: {@code -Dredis.server} or {@code REDIS_SERVER} in the
 * environment, else the redis-server or valkey-server on the PATH, else the one carried in the
 * embedded-redis jar.
 *
 * @param path the executable
 * @param version for example {@code 7.0.15}
 * @param origin where it was found, for people
 */
public record RedisBinary(Path path, String version, String origin) {
  private static final Pattern VERSION = Pattern.compile("v=(\\d+\\.\\d+\\.\\d+)");
  private static final Pattern NAME = Pattern.compile("(\\w+) server ");
  private static final Pattern TEXT_FILE_BUSY = Pattern.compile("error(=|: )26\\b");
  private static final int BUSY_ATTEMPTS = 250;
  private static final long BUSY_PAUSE_MILLIS = 20;

  /**
   * Finds a server and proves that it starts.
   *
   * @param scratch where a carried binary is unpacked to
   * @return the server
   * @throws IllegalStateException if there is none, or the first that there is does not start: no
   *     other is taken in its place
   */
  public static RedisBinary find(Path scratch) {
    Optional<String> named =
        Optional.ofNullable(System.getProperty("redis.server"))
            .or(() -> Optional.ofNullable(System.getenv("REDIS_SERVER")))
            .filter(s -> !s.isBlank());
    if (named.isPresent()) {
      return named(named.get());
    }
    Optional<Path> installed = onPath("redis-server").or(() -> onPath("valkey-server"));
    if (installed.isPresent()) {
      return verified(installed.get(), "found on the PATH");
    }
    return carried(scratch);
  }

  static RedisBinary named(String path) {
    return verified(Path.of(path), "named by REDIS_SERVER or -Dredis.server");
  }

  /** The one carried in embedded-redis, whatever else there is. */
  static RedisBinary carried(Path scratch) {
    return bundled(CarriedServer.unpack(scratch), System.getProperty("os.name"));
  }

  /** Verifies the bundled server, whose shared libraries the operating system must provide. */
  static RedisBinary bundled(Path path, String system) {
    try {
      return verified(path, "bundled with embedded-redis");
    } catch (IllegalStateException e) {
      throw new IllegalStateException(
          e.getMessage()
              + "\n"
              + requirements(system)
              + " Alternatively, install redis-server, or set REDIS_SERVER to its path.",
          e.getCause());
    }
  }

  private static String requirements(String system) {
    if (system.startsWith("Mac")) {
      return "On Apple silicon, the bundled server needs Homebrew's OpenSSL."
          + " Run 'brew install openssl@3'.";
    }
    if (system.startsWith("Windows")) {
      return "The test kit does not support Windows. Run 'wsl --install', and run Java in WSL.";
    }
    return "On Linux, the bundled server needs glibc 2.34 or later and libssl 3."
        + " Install the package libssl3 (Debian, Ubuntu) or openssl-libs (Fedora, RHEL).";
  }

  /**
   * Whose server it is, asked of the program.
   *
   * @return {@code Redis} or {@code Valkey}
   */
  public String serverName() {
    Matcher said = NAME.matcher(run(path, "--version").text());
    return said.lookingAt() ? said.group(1) : "";
  }

  int major() {
    return Integer.parseInt(version.substring(0, version.indexOf('.')));
  }

  /**
   * Why this server speaks no TLS. Asked with a wrong value, which ends every server at once: one
   * that was built without TLS complains of the name instead.
   *
   * @return empty if it does
   */
  public String missingTls() {
    String said = run(path, "--tls-session-caching", "perhaps").text();
    return said.contains("Bad directive")
        ? path + " " + version + " (" + origin + ") was built without TLS"
        : "";
  }

  private static Optional<Path> onPath(String name) {
    String path = Optional.ofNullable(System.getenv("PATH")).orElse("");
    for (String dir : path.split(File.pathSeparator)) {
      Path candidate = Path.of(dir, name);
      if (!dir.isEmpty() && Files.isExecutable(candidate)) {
        return Optional.of(candidate);
      }
    }
    return Optional.empty();
  }

  private static RedisBinary verified(Path path, String origin) {
    Output said = run(path, "--version");
    Matcher version = VERSION.matcher(said.text());
    if (said.exit() != 0 || !version.find()) {
      throw new IllegalStateException(
          path
              + " ("
              + origin
              + ") does not start: exit status "
              + said.exit()
              + ", output:\n"
              + said.text());
    }
    return new RedisBinary(path, version.group(1), origin);
  }

  private record Output(String text, int exit) {}

  /**
   * A process that another thread starts while the server is unpacked briefly inherits the open
   * file, and Linux does not execute a file that is open for writing.
   */
  private static Process start(List<String> command) throws IOException {
    for (int attempt = 1; ; attempt++) {
      try {
        return new ProcessBuilder(command).redirectErrorStream(true).start();
      } catch (IOException e) {
        if (attempt == BUSY_ATTEMPTS
            || !TEXT_FILE_BUSY.matcher(e.toString()).find()
            || !DaemonThreads.pause(BUSY_PAUSE_MILLIS)) {
          throw e;
        }
      }
    }
  }

  private static Output run(Path path, String... arguments) {
    List<String> command = new ArrayList<>(List.of(path.toString()));
    command.addAll(List.of(arguments));
    try {
      Process process = start(command);
      process.getOutputStream().close();
      String text = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      boolean ended = process.waitFor(10, TimeUnit.SECONDS);
      return new Output(text.trim(), ended ? process.exitValue() : -1);
    } catch (IOException e) {
      return new Output(e.getMessage(), -1);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while starting " + path, e);
    }
  }
}
