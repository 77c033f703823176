package io.github.jedisfailover.internal.program.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.program.cli.console.Exit;
import io.github.jedisfailover.testing.LocalMonitors;
import io.github.jedisfailover.testing.RedisServers;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A Redis server is given as a monitor, or a monitor as a Redis server. */
class WrongPortIT {
  private final RedisServers servers = RedisServers.open();

  @AfterEach
  void close() {
    servers.close();
  }

  @Test
  void aRedisServerIsGivenAsAMonitor() {
    String redis = servers.start().toString();
    for (String command : new String[] {"status", "doctor", "switchover", "settle"}) {
      assertThat(output(command, "-s", redis))
          .as(command)
          .contains(redis, "is a Redis server, not a monitor", "--sentinels", "26379")
          .doesNotContain("ERR", "unreachable", "credentials");
    }
  }

  @Test
  void aMonitorIsGivenAsARedisServer() {
    try (LocalMonitors monitors = LocalMonitors.builder(servers).start()) {
      for (String command : new String[] {"status", "doctor", "switchover", "pause"}) {
        assertThat(output(command, "-n", monitors.addresses().get(0).toString()))
            .as(command)
            .contains(
                "not a Redis server, but probably a monitor or Sentinel",
                "--sentinels for monitors");
      }
    }
  }

  private static String output(String... arguments) {
    Printed printed = Printed.here(arguments).ends(Exit.UNREACHABLE);
    return (printed.out() + printed.err()).replaceAll("\\s+", " ");
  }
}
