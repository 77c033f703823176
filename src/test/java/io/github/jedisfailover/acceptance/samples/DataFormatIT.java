package io.github.jedisfailover.acceptance.samples;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.program.cli.init.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The samples' start script on a volume that another version has written. The servers listen only
 * on a Unix socket.
 */
@Tag("programs")
class DataFormatIT {
  private static final String START =
      "cd data; REDIS_HOSTS=a REDIS_PASSWORD=secret exec sh ../start.sh";
  private static final String CLIENT = "REDISCLI_AUTH=secret redis-cli -s socket ";
  private static final String FILES = "find data -type f -exec cksum {} + | sort";

  @TempDir Path directory;

  @BeforeEach
  void copyTheScript() throws IOException {
    Path data = Files.createDirectory(directory.resolve("data"));
    Files.writeString(
        directory.resolve("start.sh"),
        KubernetesSample.read("redis/start.sh")
            .replace("=/data/", "=" + data + "/")
            .replace("docker-entrypoint.sh ", ""));
    Files.writeString(directory.resolve("first-master.sh"), "");
    Files.writeString(
        directory.resolve("redis.conf"), "port 0\nunixsocket ../socket\nappendonly yes\n");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Redis 8.8  | Redis 7.0  | true
          Redis 8.8  | Valkey 9.1 | true
          Valkey 9.1 | Redis 8.8  | true
          Redis 8.8  | Redis 7.0  | mv appendonlydir/*.rdb appendonly.aof; rm -r appendonlydir
          Redis 8.8  | Redis 7.0  | rm -r appendonlydir redis.conf
          """)
  void anUnreadableVolumeStaysUnchangedForTheVersionThatWroteIt(
      String writer, String reader, String rearrangement) throws IOException {
    write(writer);
    try (Shell shell = new Shell(directory, reader)) {
      shell.start("cd data; " + rearrangement).ends(0);
      String before = shell.start(FILES).ends(0);

      assertThat(shell.start(START).ends(1))
          .contains("written by " + writer + ".", "Start an image of that version")
          .doesNotContain("--fix", "move it away");

      assertThat(shell.start(FILES).ends(0)).isEqualTo(before);
    }
    assertLoads(writer);
  }

  @ParameterizedTest
  @CsvSource({"Redis 7.0, Redis 8.8", "Redis 7.0, Valkey 9.1"})
  void aNewerServerLoadsTheVolume(String writer, String reader) throws IOException {
    write(writer);
    assertLoads(reader);
  }

  private void write(String release) throws IOException {
    try (Shell shell = new Shell(directory, release)) {
      Shell.Job server = shell.start(START).prints("eady to accept connections");
      shell.start(CLIENT + "set order paid; " + CLIENT + "bgrewriteaof").ends(0);
      server.prints("Background AOF rewrite finished successfully");
      shell.start(CLIENT + "shutdown save").ends(0);
      server.ends(0);
    }
  }

  private void assertLoads(String release) throws IOException {
    try (Shell shell = new Shell(directory, release)) {
      shell.start(START).prints("eady to accept connections");
      assertThat(shell.start(CLIENT + "get order").ends(0)).isEqualTo("paid");
    }
  }
}
