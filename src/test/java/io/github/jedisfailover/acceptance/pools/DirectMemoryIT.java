package io.github.jedisfailover.acceptance.pools;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.github.jedisfailover.testing.Access;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.ChildJvm;
import io.github.jedisfailover.testsupport.TlsAccess;
import io.github.jedisfailover.testsupport.Waits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs 300 threads within the direct memory of Spring Boot's images, with the README's settings.
 */
class DirectMemoryIT {
  /** The manual states 17 KiB for each thread. The library's own threads need the rest. */
  private static final long MOST_BYTES = DirectMemoryMain.THREADS * (17L << 10) + (512 << 10);

  @TempDir Path directory;

  @Test
  void multiplexedPooledAndPipelinedCallsFit() throws Exception {
    assertFits(Access.OPEN, Map.of());
  }

  @Test
  @Tag("client")
  void callsFitWithoutMultiplexing() throws Exception {
    assertFits(Access.OPEN, Map.of("sharedConnections", "off"));
  }

  @Test
  @Tag("client")
  void callsFitWithTls() throws Exception {
    assumeTrue(TlsAccess.missing().isEmpty(), TlsAccess.missing());
    TlsAccess tls = TlsAccess.create(directory, "ip:127.0.0.1");
    Map<String, Object> settings = new HashMap<>(tls.stores());
    settings.put("tls", true);
    assertFits(tls, settings);
  }

  private void assertFits(Access access, Map<String, ?> settings) throws Exception {
    try (RedisServers servers = RedisServers.open(access)) {
      String nodes =
          servers.group(2).nodes().stream()
              .map(node -> node.address().toString())
              .collect(Collectors.joining(","));
      // Encryption is too slow without the optimizing compiler.
      List<String> command =
          ChildJvm.command("-XX:MaxDirectMemorySize=10M", "-Xmx256m", "-XX:TieredStopAtLevel=4");
      command.addAll(List.of(DirectMemoryMain.class.getName(), "nodes=" + nodes));
      command.addAll(List.of("startTimeout=60s", "socketTimeout=60s", "callTimeout=60s"));
      settings.forEach((name, value) -> command.add(name + "=" + value));

      String output = outputOf(command);

      assertThat(output).doesNotContain("OutOfMemoryError").contains("direct=");
      assertThat(Long.parseLong(output.replaceFirst("(?s).*direct=(\\d+).*", "$1")))
          .isLessThan(MOST_BYTES);
    }
  }

  private String outputOf(List<String> command) throws IOException, InterruptedException {
    Path log = directory.resolve("output.txt");
    Process application =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()).start();
    try {
      application.waitFor(Waits.NEVER_EXPIRES.toSeconds(), TimeUnit.SECONDS);
      return Files.readString(log);
    } finally {
      application.destroyForcibly();
    }
  }
}
