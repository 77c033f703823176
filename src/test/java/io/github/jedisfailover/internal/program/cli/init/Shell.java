package io.github.jedisfailover.internal.program.cli.init;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.github.jedisfailover.matrix.Server;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;

/** Runs shell commands in a directory, and ends those that still run when it is closed. */
public final class Shell implements AutoCloseable {
  private final Path directory;
  private final String path;
  private final List<Job> jobs = new ArrayList<>();

  /** A started command. */
  public record Job(Process process, Path log) {
    String output() throws IOException {
      return Files.readString(log);
    }

    public String ends(int status) throws IOException {
      await().untilAsserted(() -> assertThat(process.isAlive()).as(output()).isFalse());
      assertThat(process.exitValue()).as(output()).isEqualTo(status);
      return output().strip();
    }

    public Job prints(String text) {
      await().untilAsserted(() -> assertThat(output()).contains(text));
      return this;
    }

    void stop() throws IOException {
      process.destroy();
      ends(0);
    }

    void kill() {
      List<ProcessHandle> children = process.descendants().toList();
      process.destroyForcibly().onExit().join();
      children.forEach(ProcessHandle::destroyForcibly);
    }
  }

  /** Puts the programs of a server from the compatibility matrix first on the PATH. */
  public Shell(Path directory, String release) throws IOException {
    this.directory = directory;
    Path bin = Files.createDirectories(directory.resolve("bin"));
    Server server =
        Server.all(Files.createTempDirectory(directory, "server")).stream()
            .filter(s -> s.name().equals(release))
            .findFirst()
            .orElseThrow();
    assumeTrue(server.program().isPresent(), server.missing());
    path =
        "%s:%s/bin:%s:%s"
            .formatted(
                bin,
                System.getProperty("java.home"),
                server.program().orElseThrow().getParent(),
                System.getenv("PATH"));
  }

  void stub(String program, String script) throws IOException {
    Files.setPosixFilePermissions(
        Files.writeString(directory.resolve("bin/" + program), "#!/bin/bash\n" + script),
        PosixFilePermissions.fromString("rwx------"));
  }

  public Job start(String command) throws IOException {
    Path log = Files.createTempFile(directory, "job", ".log");
    ProcessBuilder builder = new ProcessBuilder("sh", "-ec", command).directory(directory.toFile());
    builder.environment().put("PATH", path);
    builder.environment().remove("NOTIFY_SOCKET");
    Job job = new Job(builder.redirectErrorStream(true).redirectOutput(log.toFile()).start(), log);
    jobs.add(job);
    return job;
  }

  String run(String command) throws IOException {
    return start(command).ends(0);
  }

  @Override
  public void close() {
    jobs.stream().filter(job -> job.process().isAlive()).forEach(Job::kill);
  }
}
