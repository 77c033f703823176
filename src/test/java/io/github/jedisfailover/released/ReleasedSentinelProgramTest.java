package io.github.jedisfailover.released;

import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.internal.program.sentinel.Main;
import io.github.jedisfailover.testing.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Service managers can still start the monitor instead of {@code redis-sentinel}. Its other options
 * are those of the configuration file.
 */
@Tag("slow")
class ReleasedSentinelProgramTest {
  private static final String CONF = "sentinel.conf";
  private static final String OUTPUT = "output";
  private static final long PATIENCE_SECONDS = 30;

  @TempDir private Path directory;

  @Test
  void exitStatusesStayTheSame() throws IOException, InterruptedException {
    int port = new FreePorts().any("127.0.0.1");
    Files.writeString(directory.resolve(CONF), "bind 127.0.0.1\nport " + port + "\n");
    Facts facts = new Facts();
    for (String arguments : List.of("-v", "--version", "-h", "--help", "", "missing.conf")) {
      facts.add("'" + arguments + "' ends with " + status(start("", arguments)));
    }
    facts.add("a wrong option ends with " + status(start("", CONF + " --unknown 1")));
    facts.add("a wrong JEDIS_FAILOVER_WITHOUT ends with " + status(start("unknown", CONF)));
    facts.add("SIGTERM ends with " + statusWhenTerminated());
    ReleasedList.of("sentinel-program").check(facts);
  }

  private String statusWhenTerminated() throws IOException, InterruptedException {
    Process process = start("", CONF + " --loglevel notice");
    try {
      await("its start")
          .atMost(PATIENCE_SECONDS, TimeUnit.SECONDS)
          .until(() -> Files.readString(directory.resolve(OUTPUT)).contains("Sentinel ID is"));
      process.destroy();
      return status(process);
    } finally {
      process.destroyForcibly();
    }
  }

  private Process start(String without, String arguments) throws IOException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"));
    command.addAll(List.of("-cp", System.getProperty("java.class.path"), Main.class.getName()));
    command.addAll(List.of(arguments.split(" ")));
    command.remove(""); // no arguments
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .redirectOutput(directory.resolve(OUTPUT).toFile());
    builder.environment().put("JEDIS_FAILOVER_WITHOUT", without);
    return builder.start();
  }

  private static String status(Process process) throws InterruptedException {
    if (process.waitFor(PATIENCE_SECONDS, TimeUnit.SECONDS)) {
      return Integer.toString(process.exitValue());
    }
    process.destroyForcibly().waitFor();
    return "nothing, it runs";
  }
}
