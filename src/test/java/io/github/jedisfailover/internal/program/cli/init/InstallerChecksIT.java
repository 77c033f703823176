package io.github.jedisfailover.internal.program.cli.init;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.SearchPath;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The installer rejects a node that cannot work before it changes anything. */
@Tag("deploy")
class InstallerChecksIT {
  private static final String HOST = "127.0.0.1";
  private static final String REDIS = "Redis 7.0";
  private static final String IMPORT = "--no-monitor --import old/dump.rdb";

  @TempDir Path root;
  private final RedisServers kit = RedisServers.open();
  private final int port = kit.ports().any(HOST);
  private final int http = kit.ports().any(HOST);
  private final String node = "shop/" + HOST + "+" + port;
  private Shell shell;

  private String init(String release, String options) throws IOException {
    shell = new Shell(root, release);
    String steps =
        StagedNode.init(
            shell, root, "--nodes %s:%d,%1$s:1024,%1$s:1025 %s".formatted(HOST, port, options));
    shell.run(
        "mkdir -p old var/lib; sed -i 's/--http .*/--http %s:%d/' %s/jedis-failover-*.service"
            .formatted(HOST, http, node));
    return steps;
  }

  @AfterEach
  void close() {
    if (shell != null) {
      shell.close();
    }
    kit.close();
  }

  private Shell.Job install(String options) throws IOException {
    return shell.start("exec sh " + node + "/install.sh " + options);
  }

  private void assertRejected(String options, String message) throws IOException {
    assertThat(install(options).ends(1)).contains(message, "Nothing was changed");
    assertThat(root.resolve("etc/jedis-failover")).doesNotExist();
    assertThat(root.resolve("var/lib")).isEmptyDirectory();
  }

  private String assertAccepted(String options) throws IOException {
    Shell.Job job = install(options).prints("enable --now");
    job.kill();
    return job.output();
  }

  private Shell.Job listen(String address, int at) throws IOException {
    SearchPath.assumeInstalled("ss");
    return shell
        .start("exec redis-server --save '' --bind " + address + " --port " + at)
        .prints("eady to accept connections");
  }

  private void snapshot(String server, String command) throws IOException {
    SearchPath.assumeInstalled("setpriv");
    Shell.Job old =
        shell
            .start(
                "exec %s-server --port 0 --unixsocket socket --dir old --databases 32 --enable-debug-command yes"
                    .formatted(server))
            .prints("eady to accept connections");
    shell.run("%s-cli -s old/socket %s; %1$s-cli -s old/socket SAVE".formatted(server, command));
    old.kill();
    Files.copy(root.resolve("old/dump.rdb"), root.resolve("original.rdb"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Redis 7.0  | redis  | DEBUG POPULATE 120 k 100000 | maxmemory is 8.00M | maxmemory-policy allkeys-lru
          Redis 7.0  | redis  | -n 20 SET key 1             | 16 databases       | databases 32
          Redis 7.0  | redis  | DEBUG POPULATE 400 k 100000 | maxmemory is 8.00M | maxmemory 0
          Redis 8.8  | redis  | DEBUG POPULATE 120 k 100000 | maxmemory is 8.00M | maxmemory 1gb
          Valkey 9.1 | valkey | DEBUG POPULATE 120 k 100000 | maxmemory is 8.00M | maxmemory 1gb
          """)
  void anImportMustFitTheNodesSettings(
      String release, String server, String command, String message, String remedy)
      throws IOException {
    init(release, "--maxmemory 8mb --server " + server);
    snapshot(server, command);

    assertRejected(IMPORT, message);

    shell.run("echo '%s' >>%s/redis.conf".formatted(remedy, node));
    assertAccepted(IMPORT);
    shell.run("cmp original.rdb old/dump.rdb; cmp original.rdb var/lib/*/dump.rdb");
  }

  @Test
  void anImportAcceptsADataDirectoryThatOnlyRootMayEnter() throws IOException {
    init(REDIS, "");
    snapshot("redis", "DEBUG POPULATE 1000");
    shell.run("mkdir -m 700 $(sed -n 's/^dir //p' %s/*.conf | tr -d '\"')".formatted(node));

    assertAccepted(IMPORT);
  }

  @ParameterizedTest
  @CsvSource({"true", "false"})
  void theTemporaryServerIsPrivateAndEndsWithItsScript(boolean killed) throws IOException {
    SearchPath.assumeInstalled("ss");
    init(REDIS, "");
    snapshot("redis", "DEBUG POPULATE 1000");
    shell.run("echo 'key-load-delay 900000' >>" + node + "/redis.conf");
    Shell.Job script = shell.start("exec sh " + node + "/check-import.sh old/dump.rdb");
    await().ignoreExceptions().until(() -> shell.run("cat var/lib/*/log").contains("Loading RDB"));
    List<ProcessHandle> servers =
        script
            .process()
            .children()
            .filter(child -> child.info().command().orElse("").matches(".*(server|check-rdb)"))
            .toList();
    assertThat(servers).hasSize(1);
    long pid = servers.get(0).pid();
    assertThat(shell.run("stat -c %a var/lib/*")).isEqualTo("700");
    assertThat(shell.run("ss -Hltnp")).doesNotContain("pid=" + pid + ",");

    if (killed) {
      script.process().destroyForcibly();
    } else {
      script.process().destroy();
      script.ends(1);
      assertThat(root.resolve("var/lib")).isEmptyDirectory();
    }

    // An orphan that has exited can remain as a zombie, which has no program.
    await().until(() -> !Files.exists(Path.of("/proc/" + pid + "/exe")));
  }

  @Test
  void onlyThisNodeMayHoldItsPorts() throws IOException {
    init(REDIS, "");
    Shell.Job other = listen(HOST, http);
    assertRejected("", "Another process listens on " + HOST + ":" + http);
    other.kill();
    other = listen(HOST, port);
    shell.run("touch active; echo 1 >main-pid");
    assertRejected("--no-monitor", "Another process listens on " + HOST + ":" + port);

    shell.run("echo " + other.process().pid() + " >main-pid");
    assertAccepted("--no-monitor");
  }

  @Test
  void anotherAddressMayHaveTheSamePort() throws IOException {
    init(REDIS, "");
    listen("127.0.0.2", port);
    assertAccepted("--no-monitor");
  }

  @ParameterizedTest
  @CsvSource({"node.conf, bind, --bind", "jedis-failover-*.service, --http, --http-bind"})
  void theHostMustHaveTheAddresses(String file, String setting, String option) throws IOException {
    SearchPath.assumeInstalled("ip");
    init(REDIS, "");
    shell.run("sed -i 's/%s %s/%1$s 192.0.2.77/' %s/%s".formatted(setting, HOST, node, file));
    assertRejected("", "one address for each node in " + option);
  }

  @Test
  void theMonitorMustStart() throws IOException {
    init(REDIS, "");
    shell.run("mkdir units; cp bin/id units/redis-server; echo $PWD/units >unit-path");
    assertRejected("", "Java 17 or later on systemd's PATH");
    shell.run("rm unit-path");

    // Each reading of this clock is 40 s later, once the server runs.
    shell.stub("date", "[ ! -e late ] || echo >>late; echo $((40 * $(cat late | wc -l)))");
    StagedNode staged = new StagedNode(shell, root, "redis", port);
    Shell.Job script = install("").prints("enable --now");
    staged.start();
    shell.run("touch late");
    assertThat(script.ends(1)).contains("the monitor does not respond");

    shell.run("rm late; touch active");
    script = install("").prints("enable --now");
    shell.start(staged.command("jedis-failover"));
    assertThat(script.ends(0)).endsWith("is running.");
  }

  @Test
  void thePackagesModulesAreMentioned() throws IOException {
    init(REDIS, "");
    shell.run(
        "mkdir -p etc/redis; echo \"include $PWD/*.inc\" >etc/redis/redis.conf; echo 'loadmodule a.so' >a.inc");
    assertThat(assertAccepted("--no-monitor")).contains("loads modules, but this node does not");

    shell.run("rm -r etc/jedis-failover; cat a.inc >>" + node + "/redis.conf");
    assertThat(assertAccepted("--no-monitor")).doesNotContain("modules");
  }

  @Test
  void repeatedStepsDoNotUseOlderFiles() throws IOException {
    String steps = init(REDIS, "");
    shell.stub("ssh", "exec sh -c \"${*: -1}\"");
    shell.stub("scp", "target=${*: -1}; exec cp \"${@:1:$#-1}\" \"${target#*:}\"");
    shell.stub(
        "sudo", "[ $1 = apt-get ] || [ $1 = chown ] || [ $1 = sh ] || exec \"$@\"; [ $1 != sh ]");
    String install = steps.replaceFirst("(?s).*?\n +((?:ssh|scp) .*?install\\.sh[^\n]*).*", "$1");
    String application =
        "cd shop; APP_USER=app; "
            + steps
                .replaceFirst("(?s).*(sudo install -d[^\n]*).*", "$1")
                .replace("/etc/", root + "/etc/");
    shell.start(install).ends(1);
    shell.run(application);

    shell.run("echo new >" + node + "/users.acl; echo new >shop/application/application.yml");

    shell.start(install).ends(1);
    assertThat(root.resolve("shop-" + port + "-setup.tmp/users.acl")).hasContent("new");
    assertThat(shell.start(application).ends(1)).contains("application.yml");
  }
}
