package io.github.jedisfailover.internal.program.cli.init;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.program.cli.Printed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The start script with real servers, which listen only on a Unix socket. */
@Tag("programs")
class StartScriptIT {
  private static final String START = "exec sh start.sh state.conf 'my \"redis\".conf'";
  private static final String OLD =
      "jedis-failover:1:run:7:2:-:aa jedis-failover-node=g/n jedis-failover-history=a-_";
  private static final String NEW =
      "jedis-failover-history=b jedis-failover:1:run:1:10:-:bb jedis-failover-node=g/n";
  private static final String YES = "jedis-failover-rewrite=yes ";
  private static final String REDIS = "Redis 7.0";

  @TempDir Path directory;
  private Shell shell;

  private void open(String release, String settings) throws IOException {
    Printed.here("init", "--existing", "--output=" + directory).ends(0);
    shell = new Shell(directory, release);
    configure(settings);
  }

  @AfterEach
  void close() {
    if (shell != null) {
      shell.close();
    }
  }

  private void configure(String settings) throws IOException {
    Files.writeString(
        directory.resolve("my \"redis\".conf"),
        "port 0\r\nunixsocket " + directory + "/socket\r\n" + settings);
  }

  private Shell.Job start() throws IOException {
    return shell.start(START).prints("eady to accept connections");
  }

  private String redis(String command) throws IOException {
    return shell.run("redis-cli --no-auth-warning -s socket " + command);
  }

  @ParameterizedTest
  @ValueSource(strings = {REDIS, "Redis 8.8", "Valkey 9.1"})
  void anExistingNodeKeepsItsStateAndDataAndGetsNewSettings(String release) throws IOException {
    String kept =
        "dir \"d\\x61ta\"\nsave 900 1\nsave 300 10\nuser own on >x +ping\ninclude ../*.inc\n";
    open(release, kept + "requirepass old\nreplicaof 127.0.0.1 2");
    shell.run("mkdir data");
    Files.writeString(directory.resolve("a.inc"), "  IGNORE-WARNINGS\t'OWN " + OLD + "'\r\n");
    Shell.Job server = start().prints("Copying the election state");
    assertThat(redis("-a old config get ignore-warnings")).endsWith("\nOWN " + YES + OLD);
    assertThat(redis("-a old role")).startsWith("slave\n127.0.0.1\n1\n");
    for (String command :
        List.of(
            "replicaof no one",
            "set key value",
            "config set ignore-warnings '" + NEW + "'",
            "config rewrite")) {
      assertThat(redis("-a old " + command)).isEqualTo("OK");
    }
    assertThat(
            PosixFilePermissions.toString(
                Files.getPosixFilePermissions(directory.resolve("state.conf"))))
        .endsWith("---");
    server.stop();

    configure(kept + "requirepass new\nappendonly yes");
    server = start().prints("Ignoring the election state");
    assertThat(redis("-a new config get ignore-warnings")).endsWith("\nOWN " + YES + NEW);
    assertThat(redis("-a new config get save")).endsWith("\n900 1 300 10");
    assertThat(redis("-a old ping")).contains("WRONGPASS");
    assertThat(redis("-a new get key")).isEqualTo("value");
    redis("-a new replicaof no one");
    redis("-a new set key later");
    server.kill();
    start();
    assertThat(redis("-a new get key")).isEqualTo("later");
  }

  @Test
  void theOperatorsWordsComeFromTheConfiguration() throws IOException {
    open(REDIS, "ignore-warnings \"GONE " + OLD + "\"");
    start().stop();
    configure("ignore-warnings \"* $HOME a\\\"b jedis-failover-rewrite=no\"");
    start();
    assertThat(redis("config get ignore-warnings"))
        .endsWith("\n* $HOME a\"b jedis-failover-rewrite=no " + OLD);
    assertRefused(START, "Another server is using");
  }

  @Test
  void aFailedStartLeavesTheStateFileUnchanged() throws IOException {
    open(REDIS, "ignore-warnings \"" + OLD + "\"");
    start().stop();
    configure("ignore-warnings \"" + NEW + "\"");
    assertRefused(START, "later election term (10)");
    assertRefused(START, "or jedis-failover-history= from");
    configure("include missing.conf");
    assertRefused(START, "Cannot read missing.conf");
    configure("include 'my \"redis\".conf'");
    assertRefused(START, "includes itself");
    configure("ignore-warnings \"open");
    assertRefused(START, "unbalanced quotes");
    configure("ignore-warnings " + "x".repeat(5000));
    assertRefused("trap '' XFSZ; ulimit -f 2; " + START, "Cannot write");
    assertRefused(START + " --ignore-warnings x", "Move --ignore-warnings");
    assertRefused("exec sh start.sh my*.conf state.conf", "is not a state file");
    shell.stub("sync", "exit 1");
    assertRefused(START, "Cannot write");
  }

  @Test
  void aSnapshotDoesNotReplaceAnAppendOnlyFileThatLostItsManifest() throws IOException {
    open(REDIS, "appendonly yes");
    start().stop();
    shell.run("rm appendonlydir/*.manifest");
    assertRefused(START, "has data but no manifest");
  }

  @Test
  void aReplacedFileWithoutAppendonlyDoesNotDiscardTheData() throws IOException {
    open(REDIS, "appendonly yes");
    start().kill();
    configure("");
    assertRefused(START, "appendonly is off");
    shell.run("mv appendonlydir unused");
    start();
  }

  /** After a restart of all nodes, a master with an old snapshot would overwrite its replicas. */
  @Test
  void aSnapshotReplacesARemovedAppendOnlyFileOnlyOnRequest() throws IOException {
    open(REDIS, "appendonly yes");
    Shell.Job server = start();
    for (String command : List.of("replicaof no one", "set key old", "save", "config rewrite")) {
      assertThat(redis(command)).isEqualTo("OK");
    }
    server.kill();
    shell.run("rm -r appendonlydir");
    assertRefused(START, "may be outdated");
    shell.run("cp dump.rdb appendonly.aof");
    server = start();
    assertThat(redis("get key")).isEqualTo("old");
    server.kill();
    shell.run("rm -r appendonlydir");
    assertRefused(START, "may be outdated");
    shell.run("rm dump.rdb");
    start();
  }

  @ParameterizedTest
  @ValueSource(strings = {REDIS, "Redis 8.8", "Valkey 9.1"})
  void aSnapshotBesideAnEmptyAppendOnlyFileIsNotLost(String release) throws IOException {
    open(release, "appendonly yes");
    Shell.Job server = start();
    for (String command : List.of("replicaof no one", "set key old", "save", "del key")) {
      redis(command);
    }
    redis("bgrewriteaof");
    server.prints("Background AOF rewrite finished successfully").kill();
    shell.run("cp dump.rdb backup.rdb");

    // The server's own snapshot is newer after an interrupted initial sync.
    shell.run("touch dump.rdb");
    start().prints("kept as dump.rdb.ignored").kill();
    shell.run("rm dump.rdb*; install -m 644 backup.rdb dump.rdb");
    assertRefused(START, "was added beside an empty append-only file");

    // A change of all modes does not show that the snapshot was added.
    shell.run("chmod -R o+r appendonly*");
    start().prints("kept as dump.rdb.ignored").kill();
    shell.run("chmod -R o-r appendonly*");

    shell.run("touch -t 202001010000 dump.rdb");
    start().prints("kept as dump.rdb.ignored");
    assertThat(redis("dbsize")).isEqualTo("0");
    redis("save");
    shell.run("cmp backup.rdb dump.rdb.ignored");
  }

  @ParameterizedTest
  @ValueSource(strings = {REDIS, "Redis 8.8", "Valkey 9.1"})
  void aTruncatedSnapshotCanBeReplaced(String release) throws IOException {
    open(release, "");
    Shell.Job server = start();
    for (String command : List.of("replicaof no one", "set key value", "save")) {
      redis(command);
    }
    server.kill();
    configure("appendonly yes");
    shell.run("mv dump.rdb backup.rdb; head -c 60 backup.rdb >dump.rdb");

    assertRefused(START, "is damaged");

    shell.run("mv backup.rdb dump.rdb");
    start();
    assertThat(redis("get key")).isEqualTo("value");
  }

  private void assertRefused(String command, String message) throws IOException {
    String before = Files.readString(directory.resolve("state.conf"));
    assertThat(shell.start(command).ends(1)).contains(message);
    assertThat(directory.resolve("state.conf")).hasContent(before);
    assertThat(directory.resolve("state.conf.new")).doesNotExist();
  }
}
