package io.github.jedisfailover.internal.program.cli.init;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.RedisFailover;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.integration.spring.JedisFailoverAutoConfiguration;
import io.github.jedisfailover.internal.program.cli.Printed;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.SearchPath;
import io.github.jedisfailover.testsupport.TlsSecret;
import java.io.IOException;
import java.io.StringReader;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.ConfigDataApplicationContextInitializer;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

/** Installs and operates a group with nothing but the output of {@code init}. */
@Tag("deploy")
class InitIT {
  private static final String APPLICATION = "etc/jedis-failover/shop-application/";

  @TempDir Path root;
  private final List<StagedNode> nodes = new ArrayList<>();

  @ParameterizedTest
  @CsvSource({
    "Redis 7.0, redis, localhost, true",
    "Redis 8.8, redis, 127.0.0.1, false",
    "Valkey 9.1, valkey, localhost, true"
  })
  void theGroupSurvivesACrashNewPasswordsAndAReplacedFile(
      String release, String server, String host, boolean tls) throws Exception {
    try (RedisServers kit = RedisServers.open();
        Shell shell = new Shell(root, release)) {
      List<Integer> ports = Stream.generate(() -> kit.ports().any("127.0.0.1")).limit(3).toList();
      String steps =
          StagedNode.init(
              shell,
              root,
              "--server "
                  + server
                  + " --nodes "
                  + ports.stream().map(port -> host + ":" + port).collect(Collectors.joining(","))
                  + (tls ? " --tls " + TlsSecret.create(root.resolve("certs")).directory() : ""));
      for (int port : ports) {
        StagedNode node = new StagedNode(shell, root, server, port);
        nodes.add(node);
        node.install();
      }
      shell.run("cp -r shop/application " + APPLICATION);
      StagedNode first = nodes.get(0);
      // The first node's files on another host would announce the first node's name.
      assertThat(first.installElsewhere()).contains("already runs on another host");
      String http = "127.0.0.1:" + kit.ports().any("127.0.0.1");
      Shell.Job monitor =
          shell
              .start(first.command("jedis-failover").replaceFirst("(?<=--http ).*", http))
              .prints("health is DOWN");
      String settle = steps.replaceFirst("(?s).* (settle [^\"]*)\".*", "$1 --timeout 20s");
      if ("Redis 7.0".equals(release)) {
        String advice = first.admin("settle --node-election --timeout 20s");
        String wrapper = "sudo jedis-failover-shop-" + ports.get(0);
        assertThat(advice).contains(wrapper + " settle ").doesNotContain("--master-name");
        first.admin(
            advice.replaceFirst("(?s).*" + wrapper + " settle \\S+([^\\n]*).*", "settle$1"));
      }
      first.admin(settle);
      awaitReplicas();
      first.redis("--rdb backup.rdb");
      assertThat(shell.run("stat -c %a backup.rdb")).isEqualTo("600");
      await()
          .ignoreExceptions()
          .untilAsserted(
              () -> URI.create("http://" + http + "/readyz").toURL().openStream().close());
      await()
          .untilAsserted(
              () ->
                  first.admin("doctor --timeout 20s --fail-on note --ignore members-on-one-host"));

      // Only the monitor can replace the master.
      try (RedisFailoverClient client = application().mayLead(false).build()) {
        write(client, "before", 1);
        assertThat(master().redis("INFO commandstats"))
            .as("the application's user may send the marker of retry-writes")
            .containsPattern("cmdstat_pexpireat:calls=[1-9]");
        StagedNode master = master();
        master.job().kill();
        await().ignoreExceptions().until(() -> "OK".equals(client.set("after", "value")));
        master.start();
        awaitReplicas();
        write(client, "after", 2);
      }
      monitor.stop();

      String oldPassword = Files.readString(first.file("operator.password")).strip();
      changePasswordsAndSettings();
      restartAll();
      springFindsTheData();
      for (StagedNode node : nodes) {
        assertThat(node.redis("AUTH operator " + oldPassword)).contains("WRONGPASS");
        assertThat(node.redis("CONFIG GET maxmemory")).endsWith("\n300000000");
        assertThat(node.redis("CONFIG GET save")).endsWith("\n3600 1 300 100 60 10000");
        assertThat(node.file("redis.conf")).content().endsWith("maxmemory 300m");
      }
    }
  }

  private RedisFailoverClient.Builder application() throws IOException {
    Properties properties = new Properties();
    properties.load(
        new StringReader(
            Files.readString(root.resolve(APPLICATION + "jedis-failover.properties"))));
    return RedisFailoverClient.builder()
        .settings(properties, "jedis-failover.")
        .settings(Map.of("startTimeout", "60s"));
  }

  private void write(RedisFailoverClient client, String key, int keys) {
    await().ignoreExceptions().until(() -> "OK".equals(client.set(key, "value")));
    for (StagedNode node : nodes) {
      await()
          .untilAsserted(
              () ->
                  assertThat(node.redis("--scan").lines())
                      .filteredOn(name -> !name.startsWith("jedis-failover-sent-"))
                      .contains(key)
                      .hasSize(keys));
    }
  }

  private StagedNode master() throws IOException {
    for (StagedNode node : nodes) {
      if (node.redis("ROLE").startsWith("master")) {
        return node;
      }
    }
    throw new AssertionError("No node is the master");
  }

  private void awaitReplicas() {
    for (StagedNode node : nodes) {
      await()
          .pollInterval(Duration.ofMillis(200))
          .untilAsserted(
              () ->
                  assertThat(node.redis("INFO replication"))
                      .containsAnyOf("connected_slaves:2", "master_link_status:up"));
    }
  }

  private void changePasswordsAndSettings() throws IOException {
    List<Path> files = new ArrayList<>(List.of(root.resolve(APPLICATION + "application.yml")));
    for (StagedNode node : nodes) {
      Stream.of("users.acl", "node.conf", "operator.password").map(node::file).forEach(files::add);
      Files.writeString(
          node.file("redis.conf"),
          "bind 127.0.0.9\nlogfile "
              + root
              + "/unused.log\nappendonly yes\nrepl-diskless-sync-delay 0\nmaxmemory 300m");
    }
    for (Path file : files) {
      Files.writeString(file, Files.readString(file).replaceAll("\\p{XDigit}{40}", "new-$0"));
    }
  }

  private void restartAll() throws IOException {
    for (StagedNode node : nodes) {
      node.stop();
    }
    for (StagedNode node : nodes) {
      node.start();
      assertThat(node.redis("ROLE")).startsWith("slave\n127.0.0.1\n1\n");
    }
  }

  private void springFindsTheData() {
    new ApplicationContextRunner()
        .withConfiguration(AutoConfigurations.of(JedisFailoverAutoConfiguration.class))
        .withInitializer(new ConfigDataApplicationContextInitializer())
        .withPropertyValues(
            "spring.config.import=" + root.resolve(APPLICATION + "application.yml"),
            "jedis-failover.start-timeout=60s",
            "jedis-failover.call-timeout=60s")
        .run(
            context -> {
              RedisFailoverClient client = context.getBean(RedisFailover.class).failoverClient();
              write(client, "restarted", 3);
              assertThat(client.mget("before", "after")).containsExactly("value", "value");
            });
  }

  /** The name resolves to 127.0.0.1, as a host's own name resolves to 127.0.1.1 on Debian. */
  @Test
  void theAdminScriptConnectsToTheBoundAddress() throws Exception {
    try (RedisServers kit = RedisServers.open();
        Shell shell = new Shell(root, "Redis 7.0")) {
      int port = kit.ports().any("127.0.0.2");
      StagedNode.init(
          shell,
          root,
          "--bind 127.0.0.2 --nodes localhost:%d,localhost:1024,localhost:1025 --tls %s"
              .formatted(port, TlsSecret.create(root.resolve("certs")).directory()));
      StagedNode node = new StagedNode(shell, root, "redis", port);
      node.install();
      assertThat(node.redis("CLIENT INFO")).contains("laddr=127.0.0.2:");
    }
  }

  @Test
  void systemdAcceptsTheUnits() throws IOException {
    SearchPath.assumeInstalled("systemd-analyze");
    SearchPath.assumeInstalled("haproxy");
    Printed.here("init", "--name=shop", "--nodes=a,b,c", "--proxy=127.0.0.1", "--output=" + root)
        .ends(0);
    Printed.here("init", "--existing", "--output=" + root + "/a/packaged.service.d").ends(0);
    Files.writeString(root.resolve("a/packaged.service"), "[Service]\nExecStart=/missing\n");
    try (Shell shell = new Shell(root, "Redis 7.0")) {
      assertThat(shell.run("systemd-analyze verify a/*.service proxy/*.service"))
          .doesNotContain("shop", "packaged");
    }
  }

  @Test
  void theInstallerProtectsThePackagedServersDataAndExistingFiles() throws IOException {
    try (Shell shell = new Shell(root, "Redis 7.0")) {
      StagedNode.init(shell, root, "--nodes a,b,c");
      shell
          .start(
              "mkdir -p var/lib/redis; exec redis-server --port 0 --unixsocket $PWD/socket --dir var/lib/redis")
          .prints("eady to accept connections");
      shell.stub(
          "redis-cli",
          "while [[ $1 = -? || $1 = --user ]]; do shift 2; done; PATH=${PATH#*:} exec redis-cli -s socket \"$@\" 2>/dev/null");
      shell.stub("ss", "[ ! -e active ] || echo LISTEN 0 511 127.0.0.1:6379 any");
      shell.run("sed -i 's/ --http .*//' shop/a/*.service");
      String install = "sh shop/a/install.sh --no-monitor";
      String importing = install + " --import var/lib/redis/dump.rdb";

      shell.stub("getent", "[ $2 = a ] && echo 127.0.1.1 STREAM || echo 192.0.2.1 STREAM");
      assertThat(shell.start(install).ends(1)).contains("a resolves to a loopback address");
      shell.stub("uname", "echo a");

      shell.run("touch active; redis-cli SET key value");
      assertThat(shell.start(install).ends(1)).contains("may have data");
      assertThat(shell.start(importing).ends(1)).contains("Run SAVE and stop");
      shell.run("redis-cli SAVE; rm active");
      assertThat(shell.start(install).ends(1)).contains("may have data");
      assertThat(root.resolve("etc")).doesNotExist();
      shell.run(importing + "; cmp var/lib/redis/dump.rdb var/lib/redis-shop/dump.rdb");

      shell.run("redis-cli DEL key; redis-cli SAVE; touch active");
      assertThat(shell.run("sh shop/a/install.sh"))
          .containsSubsequence(
              "disable --now redis-server",
              "mask redis-server",
              "enable --now redis-shop.service jedis-failover-shop.service");
      assertThat(shell.run("cd etc/*/shop; stat -c %a operator.password users.acl"))
          .isEqualTo("600\n640");
      assertThat(shell.start("sh shop/b/install.sh").ends(1)).contains("node.conf already exists");
      shell.run("mv etc/jedis-failover/shop etc/jedis-failover/other");
      assertThat(shell.start(install).ends(1)).contains("other/node.conf already uses port 6379");
    }
  }
}
