package io.github.jedisfailover.comparison;

import io.github.jedisfailover.internal.base.runtime.AtExit;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** A cgroup that limits CPU time. It is removed on {@link #close}, or when the JVM exits. */
final class CpuQuota implements AutoCloseable {
  private static final Path ROOT = Path.of("/sys/fs/cgroup");
  private static final int PERIOD_MICROS = 100_000;

  private final Path directory;
  private final AtExit atExit;

  CpuQuota(int millicores) {
    boolean version1 = Files.isDirectory(ROOT.resolve("cpu"));
    Path parent = version1 ? ROOT.resolve("cpu") : ROOT;
    directory = parent.resolve("jedis-failover-" + ProcessHandle.current().pid());
    atExit = AtExit.run("remove-cgroup", this::remove);
    String quota = Long.toString((long) millicores * PERIOD_MICROS / 1_000);
    try {
      Files.createDirectory(directory);
      // Only the kernel creates this file, so an ordinary directory is rejected.
      Files.readString(processes());
      if (version1) {
        Files.writeString(directory.resolve("cpu.cfs_period_us"), Integer.toString(PERIOD_MICROS));
        Files.writeString(directory.resolve("cpu.cfs_quota_us"), quota);
      } else {
        Files.writeString(directory.resolve("cpu.max"), quota + " " + PERIOD_MICROS);
      }
    } catch (IOException e) {
      close();
      throw new IllegalStateException(
          "Cannot create the cgroup %s with %d millicores. This needs Linux, root and a writable cpu controller"
              .formatted(directory, millicores),
          e);
    }
  }

  /** Returns the prefix that runs a command in this cgroup. */
  List<String> launcher() {
    return List.of("sh", "-c", "echo $$ >\"$0\" && exec \"$@\"", processes().toString());
  }

  private Path processes() {
    return directory.resolve("cgroup.procs");
  }

  @Override
  public void close() {
    remove();
    atExit.cancel();
  }

  private void remove() {
    try {
      if (Files.exists(processes())) {
        for (String pid : Files.readAllLines(processes())) {
          ProcessHandle.of(Long.parseLong(pid)).ifPresent(CpuQuota::kill);
        }
      }
      if (Files.exists(directory)) {
        Files.delete(directory);
      }
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot remove the cgroup " + directory, e);
    }
  }

  private static void kill(ProcessHandle process) {
    process.destroyForcibly();
    process.onExit().join();
  }
}
