package io.github.jedisfailover.matrix;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code .ci/newer-servers} reports the cause when it cannot download the servers. */
@Tag("slow") // It needs bash and apt.
class NewerServersTest {
  private static final Path BASH = Path.of("/bin/bash");

  @TempDir Path directory;

  @BeforeEach
  void assumeBash() {
    assumeTrue(Files.isExecutable(BASH), "skipped: no " + BASH);
  }

  @Test
  void reportsThatAptAndMicromambaAreMissing() throws Exception {
    assertThat(run("/nowhere"))
        .isEqualTo(
            """
            Continuing without redis-8.8: micromamba is missing
            Continuing without valkey-9.1: micromamba is missing
            Redis 8.0 and Valkey 8.1 are unavailable: apt-get is missing; Debian's apt has them
            """);
    assertThat(directory).isEmptyDirectory();
  }

  /** The script includes each package manager's error message in its output. */
  @Test
  void reportsTheErrorsOfAptAndMicromamba() throws Exception {
    assumeTrue(
        Files.exists(Path.of("/usr/share/keyrings/debian-archive-keyring.gpg")),
        "skipped: this is no Debian");
    Path apt = Files.createDirectory(directory.resolve("bin")).resolve("apt-get");
    Files.writeString(
        apt, "#!/bin/sh\necho Reading...\necho 'E: The lists are locked' >&2\nexit 100\n");
    assertThat(apt.toFile().setExecutable(true)).isTrue();
    Path micromamba =
        Files.writeString(
            apt.resolveSibling("micromamba"), "#!/bin/sh\necho offline >&2\nexit 1\n");
    assertThat(micromamba.toFile().setExecutable(true)).isTrue();
    assertThat(run(apt.getParent() + ":" + System.getenv("PATH")))
        .isEqualTo(
            """
            Continuing without redis-8.8: offline
            Continuing without valkey-9.1: offline
            Redis 8.0 and Valkey 8.1 are unavailable: apt-get update says: E: The lists are locked
            """);
  }

  private String run(String path) throws IOException, InterruptedException {
    ProcessBuilder script =
        new ProcessBuilder(
            BASH.toString(), ".ci/newer-servers", directory.resolve("servers").toString());
    script.environment().put("PATH", path);
    Process process = script.redirectErrorStream(true).start();
    String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as(said).isEqualTo(1);
    return said;
  }
}
