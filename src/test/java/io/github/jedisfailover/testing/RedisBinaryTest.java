package io.github.jedisfailover.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A server that is there and does not start is an error that says so, not a reason for another. */
class RedisBinaryTest {
  @TempDir Path directory;

  @Test
  void whatAServerSaysThatDoesNotStartIsShown() throws IOException {
    Path broken =
        Files.writeString(
            directory.resolve("redis-server"), "#!/bin/sh\necho no libssl\nexit 127\n");
    assertThatThrownBy(() -> RedisBinary.named(broken.toString()))
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContaining(broken + " (named by REDIS_SERVER or -Dredis.server) does not start")
        .hasMessageContaining("Permission denied");
    broken.toFile().setExecutable(true);
    assertThatThrownBy(() -> RedisBinary.named(broken.toString()))
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContaining("exit status 127")
        .hasMessageContaining("no libssl");
  }

  @ParameterizedTest
  @CsvSource({
    "Mac OS X, brew install openssl@3",
    "Linux, glibc 2.34 or later and libssl 3",
    "Windows 11, WSL"
  })
  void aBundledServerThatDoesNotStartNamesWhatToInstall(String system, String advice)
      throws IOException {
    Path broken =
        Files.writeString(
            directory.resolve("redis-server"), "#!/bin/sh\necho missing library\nexit 127\n");
    broken.toFile().setExecutable(true);
    assertThatThrownBy(() -> RedisBinary.bundled(broken, system))
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContainingAll("exit status 127", "missing library", advice, "REDIS_SERVER");
  }

  @Test
  void aServerThatIsStillOpenForWritingIsAwaited() throws Exception {
    Path server =
        Files.writeString(directory.resolve("redis-server"), "#!/bin/sh\necho v=7.0.15\n");
    server.toFile().setExecutable(true);
    FutureTask<RedisBinary> found = new FutureTask<>(() -> RedisBinary.named(server.toString()));
    Thread finder = new Thread(found);
    OutputStream writer = Files.newOutputStream(server, StandardOpenOption.APPEND);
    try (writer) {
      finder.start();
      await().until(() -> found.isDone() || finder.getState() == Thread.State.TIMED_WAITING);
    }
    assertThat(found.get().version()).isEqualTo("7.0.15");
  }

  @Test
  void aServerThatIsNotThereIsNamed() {
    String missing = directory.resolve("nowhere").toString();
    assertThatThrownBy(() -> RedisBinary.named(missing))
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContaining(missing)
        .hasMessageContaining("No such file");
  }
}
