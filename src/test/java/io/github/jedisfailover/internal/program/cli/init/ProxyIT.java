package io.github.jedisfailover.internal.program.cli.init;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.SearchPath;
import io.github.jedisfailover.testsupport.TlsSecret;
import io.github.jedisfailover.testsupport.Waits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisPubSub;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisException;

/** Runs a plain {@code Jedis} behind a real HAProxy, with the output of {@code init --proxy}. */
@Tag("deploy")
class ProxyIT {
  private static final String HOST = RedisServers.LOOPBACK;

  @TempDir Path root;
  private final RedisServers kit = RedisServers.open();
  private final int proxyPort = kit.ports().any(HOST);
  private final List<Integer> ports =
      Stream.generate(() -> kit.ports().any(HOST)).limit(3).toList();
  private final Map<Integer, StagedNode> nodes = new LinkedHashMap<>();
  private Shell shell;
  private String password;

  @BeforeEach
  void openShell() throws IOException {
    SearchPath.assumeInstalled("haproxy");
    shell = new Shell(root, "Redis 7.0");
  }

  @AfterEach
  void close() {
    try (kit) {
      if (shell != null) {
        shell.close();
      }
    }
  }

  @ParameterizedTest
  @CsvSource({"127.0.0.1, false", "localhost, true"})
  void aPlainJedisWritesAgainAfterACrashAndASwitchover(String host, boolean tls) throws Exception {
    init(host, tls);
    for (StagedNode node : nodes.values()) {
      node.install();
    }
    Shell.Job proxy = startProxy().prints("has no server available");
    assertThat(proxy.output()).contains("The server is not a master");
    assertThatThrownBy(() -> connect().close()).isInstanceOf(JedisConnectionException.class);

    int first = ports.get(0);
    StagedNode admin = nodes.get(first);
    String http = HOST + ":" + kit.ports().any(HOST);
    shell
        .start(admin.command("jedis-failover").replaceFirst("(?<=--http ).*", http))
        .prints("health is DOWN");
    admin.admin("settle " + host + ":" + first + " --node-election --timeout 20s");
    awaitReadiness(admin);
    assertThat(writeToAMasterOtherThan(0, "before")).isEqualTo(first);

    admin.job().kill();
    int second = writeToAMasterOtherThan(first, "crash");
    admin.start();
    awaitReadiness(admin);

    try (Jedis held = connect()) {
      admin.admin("switchover --timeout 20s");
      // The former master would accept a subscription, which ends only if its connection is closed.
      assertThatThrownBy(() -> held.subscribe(new JedisPubSub() {}, "app:news"))
          .isInstanceOf(JedisConnectionException.class)
          .hasMessageNotContaining("timed out");
    }
    writeToAMasterOtherThan(second, "switchover");
    try (Jedis jedis = connect()) {
      assertThat(jedis.smembers("steps"))
          .containsExactlyInAnyOrder("before", "crash", "switchover");
    }
  }

  @Test
  void itRefusesAMasterWithoutAReplica() throws Exception {
    init(HOST, false);
    StagedNode node = nodes.get(ports.get(0));
    node.install();
    node.redis("REPLICAOF NO ONE");

    startProxy().prints("The master has no replica");

    assertThatThrownBy(() -> connect().close()).isInstanceOf(JedisConnectionException.class);
  }

  @Test
  void itRefusesACertificateForAnotherName() throws Exception {
    init("localhost", true);
    nodes.get(ports.get(0)).install();
    shell.run("sed -i 's/verifyhost localhost/verifyhost other/' shop/proxy/haproxy.cfg");

    startProxy().prints("different from the configured one");
  }

  /** The servers reject a password that HAProxy has expanded or cut off. */
  @Test
  void aPasswordMayHaveTheSpecialCharactersOfHaproxy() throws Exception {
    Files.writeString(
        root.resolve("users.acl"),
        Files.readString(Path.of("samples/production/users.acl"))
            .replace("app-secret", "$HOME#%[src]}"));
    init(HOST, false, "--users users.acl");
    nodes.get(ports.get(0)).install();

    startProxy().prints("The server is not a master");
  }

  private void init(String host, boolean tls, String... options) throws IOException {
    String list = ports.stream().map(port -> host + ":" + port).collect(Collectors.joining(","));
    String certificates = tls ? "--tls " + TlsSecret.create(root.resolve("certs")).directory() : "";
    StagedNode.init(
        shell,
        root,
        "--nodes %s --proxy %s:%d %s %s"
            .formatted(list, HOST, proxyPort, certificates, String.join(" ", options)));
    ports.forEach(port -> nodes.put(port, new StagedNode(shell, root, "redis", port)));
    password =
        UsersFile.read(root.resolve("shop/" + host + "+" + ports.get(0) + "/users.acl"))
            .password("app");
  }

  /** Runs the installer, and then the unit's command in place of systemd. */
  private Shell.Job startProxy() throws IOException {
    assertThat(shell.run("cd shop; touch proxy/active; sh proxy/install.sh; rm -r proxy"))
        .contains("systemctl restart haproxy-shop.service");
    assertThat(shell.run("stat -c %a etc/haproxy/jedis-failover-shop/haproxy.cfg"))
        .isEqualTo("640");
    return shell.start("exec $(sed -n 's/^ExecStart=//p' etc/systemd/system/haproxy-shop.service)");
  }

  private static void awaitReadiness(StagedNode admin) {
    await()
        .pollInterval(Duration.ofMillis(500))
        .untilAsserted(
            () -> admin.admin("doctor --timeout 20s --fail-on note --ignore members-on-one-host"));
  }

  /** Returns the port of the master, once a replica has the value. */
  private int writeToAMasterOtherThan(int former, String value) {
    return await()
        .ignoreExceptionsInstanceOf(JedisException.class)
        .until(
            () -> {
              try (Jedis jedis = connect()) {
                jedis.sadd("steps", value);
                int port =
                    Integer.parseInt(
                        jedis.info("server").replaceFirst("(?s).*tcp_port:(\\d+).*", "$1"));
                return jedis.waitReplicas(1, 1000) > 0 ? port : former;
              }
            },
            port -> port != former);
  }

  private Jedis connect() {
    int timeout = (int) Waits.DEFAULT.toMillis();
    return new Jedis(
        HOST,
        proxyPort,
        DefaultJedisClientConfig.builder()
            .user("app")
            .password(password)
            .socketTimeoutMillis(timeout)
            .blockingSocketTimeoutMillis(timeout)
            .build());
  }
}
