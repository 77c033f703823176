package io.github.jedisfailover.acceptance.election;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.ChildJvm;
import io.github.jedisfailover.testsupport.Waits;
import io.github.jedisfailover.topology.NodeAddress;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The only address may be a host name with several IP addresses, if they belong to one server. */
class SingleServerNamesIT {
  private static final String HOSTS = "jdk.net.hosts.file";

  @Test
  void countsServersInsteadOfAddresses(@TempDir Path directory) throws Exception {
    assumeTrue(System.getProperty("os.name").contains("Linux"), "needs all of 127.0.0.0/8");
    Path output = directory.resolve("output");
    List<String> command =
        ChildJvm.command(
            "-D" + HOSTS + "=" + directory.resolve("hosts"),
            "-Dsun.net.inetaddr.ttl=0",
            "-Dsun.net.inetaddr.negative.ttl=0");
    // Without IPv6 on this machine, the name has an address at which no server listens.
    boolean ipv6 = NetworkInterface.getByInetAddress(InetAddress.getByName("::1")) != null;
    try (RedisServers servers = RedisServers.open()) {
      RedisNode first =
          servers.start(("--bind 127.0.0.1 127.0.0.2" + (ipv6 ? " ::1" : "")).split(" "));
      first.command("SET", "server", "first");
      first.command("ACL", "SETUSER", "app", "on", ">secret", "~*", "+@all", "-@dangerous");
      servers.start(new NodeAddress("127.0.0.3", first.port())).command("SET", "server", "second");
      command.addAll(List.of(Application.class.getName(), "" + first.port()));
      Process application =
          new ProcessBuilder(command)
              .redirectErrorStream(true)
              .redirectOutput(output.toFile())
              .start();
      try {
        await().atMost(Waits.JVM_START).until(() -> !application.isAlive());
        assertThat(application.exitValue()).as(Files.readString(output)).isZero();
      } finally {
        application.destroyForcibly();
      }
    }
  }

  /** Runs in its own JVM, which resolves host names with a file. */
  static final class Application {
    private Application() {}

    public static void main(String[] args) throws IOException {
      String full = "redis+failover://localhost:" + args[0] + "?startTimeout=60s";
      String restricted = full.replace("//", "//app:secret@");
      usesFirst(full, "::1", "127.0.0.1", "127.0.0.2");
      usesFirst(full, "127.0.0.4", "127.0.0.1");
      usesFirst(restricted, "::1", "127.0.0.1");
      assertThatThrownBy(() -> usesFirst(restricted, "127.0.0.1", "127.0.0.2"))
          .hasMessageContaining("grant +info");
      assertThatThrownBy(() -> usesFirst(full, "127.0.0.1", "127.0.0.3"))
          .hasMessageContaining("leads to several servers at [127.0.0.1, 127.0.0.3]");

      resolveTo("127.0.0.1");
      try (RedisFailoverClient client = RedisFailoverClient.builder().uri(full).build()) {
        assertThat(client.get("server")).isEqualTo("first");
        resolveTo("127.0.0.3");
        await().atMost(Waits.DEFAULT).until(() -> "second".equals(client.get("server")));
        resolveTo("127.0.0.3", "127.0.0.1");
        await()
            .atMost(Waits.DEFAULT)
            .until(() -> client.health().reasons().toString().contains("several servers"));
      }
    }

    private static void usesFirst(String uri, String... ips) throws IOException {
      resolveTo(ips);
      try (RedisFailoverClient client = RedisFailoverClient.builder().uri(uri).build()) {
        assertThat(client.get("server")).isEqualTo("first");
      }
    }

    private static void resolveTo(String... ips) throws IOException {
      Path hosts = Path.of(System.getProperty(HOSTS));
      Path next =
          Files.write(
              hosts.resolveSibling("next"), Stream.of(ips).map(ip -> ip + " localhost").toList());
      Files.move(next, hosts, StandardCopyOption.ATOMIC_MOVE);
    }
  }
}
