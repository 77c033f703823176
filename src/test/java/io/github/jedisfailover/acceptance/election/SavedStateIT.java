package io.github.jedisfailover.acceptance.election;

import static io.github.jedisfailover.acceptance.election.NodeFiles.awaitLabelsSaved;
import static io.github.jedisfailover.acceptance.fixture.ElectionStage.eventually;
import static io.github.jedisfailover.acceptance.fixture.ElectionStage.record;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import ch.qos.logback.classic.Level;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.election.NodeFiles.Volume;
import io.github.jedisfailover.acceptance.fixture.ElectionStage;
import io.github.jedisfailover.internal.monitor.election.register.LabelledNode;
import io.github.jedisfailover.internal.monitor.election.register.Register;
import io.github.jedisfailover.testing.Access;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testsupport.LogLines;
import io.github.jedisfailover.testsupport.NeedsRedis7;
import io.github.jedisfailover.topology.NodeAddress;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.Jedis;

/** The leader saves the election state when a node joins, and each server can still restart. */
class SavedStateIT {
  /** Like every module, this one fails if it is already loaded. */
  private static final String MODULE =
      """
      int RedisModule_OnLoad(void **context) {
        int (*find)(const char *, void *) = context[0];
        int (*is_loaded)(const char *);
        void (*declare)(void *, const char *, int, int);
        find("RedisModule_IsModuleNameBusy", &is_loaded);
        find("RedisModule_SetModuleAttribs", &declare);
        if (is_loaded("empty")) return 1;
        declare(context, "empty", 1, 1);
        return 0;
      }
      """;

  @TempDir Path directory;

  @Test
  void anAdoptedGroupSurvivesAColdStartBeforeItsFirstFailover() {
    try (ElectionStage stage = new ElectionStage(2)) {
      RedisGroup group = stage.group();
      RedisNode master = adopt(stage);
      String groupId = record(master).groupId();
      group.nodes().forEach(node -> node.command("SAVE"));

      group.nodes().forEach(RedisNode::kill);
      group.nodes().forEach(RedisNode::start);

      RedisFailoverClient client = stage.client();
      assertThat(client.setGet("key", "next")).isEqualTo("kept");
      stage.awaitHealthy(client);
      assertThat(record(group.master()).groupId()).isEqualTo(groupId);
    }
  }

  @Test
  void anAdoptedGroupWithoutPersistenceRestartsWithoutAnOperator() throws IOException {
    try (ElectionStage stage = new ElectionStage(2)) {
      RedisNode master = adopt(stage);
      List<RedisNode> replicas = stage.group().replicas();
      List<Path> directories = stage.group().nodes().stream().map(NodeFiles::directory).toList();

      stage.group().nodes().forEach(RedisNode::kill);
      for (Path data : directories) {
        Files.deleteIfExists(data.resolve(NodeFiles.SNAPSHOT));
      }
      master.start();
      replicas.forEach(node -> node.startAsReplicaOf(master));

      RedisFailoverClient client = stage.client();
      assertThat(client.setGet("key", "next")).isNull();
      stage.awaitHealthy(client);
    }
  }

  @Test
  void anAdoptedGroupRestartsFromAnOlderSnapshotOfItsMaster() throws IOException {
    try (ElectionStage stage = new ElectionStage(2)) {
      RedisNode master = stage.group().master();
      master.command("SET", "key", "in the snapshot");
      byte[] snapshot = Volume.of(master).snapshot();
      Path file = NodeFiles.directory(master).resolve(NodeFiles.SNAPSHOT);
      adopt(stage);
      List<RedisNode> replicas = stage.group().replicas();

      stage.group().nodes().forEach(RedisNode::kill);
      Files.write(file, snapshot);
      master.start();
      replicas.forEach(node -> node.startAsReplicaOf(master));

      try (Jedis early = new Jedis(master.address().host(), master.port())) {
        long connection = early.clientId();
        RedisFailoverClient client = stage.client();
        assertThat(client.setGet("key", "next")).isEqualTo("in the snapshot");
        stage.awaitHealthy(client);
        // Closing the master's connections would also cut the writes that have just resumed.
        assertThat(early.clientId()).isEqualTo(connection);
      }
    }
  }

  /** Returns the master. No client runs afterwards. */
  private static RedisNode adopt(ElectionStage stage) {
    try (RedisFailoverClient client = stage.client()) {
      stage.awaitHealthy(client);
      awaitLabelsSaved(stage.group());
      client.set("key", "kept");
      stage.group().awaitReplicated();
      return stage.group().master();
    }
  }

  @Test
  @NeedsRedis7("CONFIG REWRITE that adds modules")
  void aServerWithAModuleIsRewrittenOnlyIfItsSettingAllowsThat() throws Exception {
    String module = compileModule();
    try (ElectionStage stage = withReplicas(List.of("--loadmodule", module));
        LogLines log = LogLines.from(Level.WARN)) {
      RedisNode plain = stage.group().nodes().get(0);
      RedisNode guarded = stage.group().nodes().get(1);
      RedisNode allowed = stage.group().nodes().get(2);
      allowed.command("CONFIG", "SET", Register.SETTING, "jedis-failover-rewrite=yes");

      stage.awaitHealthy(stage.client());

      eventually()
          .untilAsserted(
              () ->
                  assertThat(record(plain).labels())
                      .hasSize(3)
                      .filteredOn(LabelledNode::saved)
                      .map(LabelledNode::address)
                      .containsExactlyInAnyOrder(plain.address(), allowed.address()));
      assertThat(NodeFiles.saved(allowed).label()).isEqualTo(NodeFiles.label(allowed));
      eventually()
          .untilAsserted(() -> assertThat(log.with("is not saved on " + guarded)).hasSize(1));
      assertThat(guarded.configuration()).isEmpty();
      guarded.restart();
    }
  }

  /** Redis 7 does not start if its file and its arguments declare the same user. */
  @Test
  void aServerWithAUserFromItsArgumentsCanRestartAfterItHasJoined() {
    assertRestartsAfterJoining(List.of("--user", "app", "on", ">secret", "~*", "+@all"));
  }

  @Test
  void aServerWithAUserFromAnIncludedFileCanRestartAfterItHasJoined() throws IOException {
    Path users = Files.writeString(directory.resolve("users.conf"), "user app on >secret ~* +@all");
    assertRestartsAfterJoining(List.of("--include", users.toString()));
  }

  @Test
  void aServerWithTheDefaultUserInItsArgumentsCanRestartAfterItHasJoined() {
    assertRestartsAfterJoining(
        List.of("--user", "default", "on", "nopass", "~*", "&*", "+@all", "-flushall"));
  }

  @Test
  void aServerWithTheDefaultUsersPasswordInAnIncludedFileCanRestartAfterItHasJoined()
      throws IOException {
    Path users =
        Files.writeString(directory.resolve("users.conf"), "user default on >secret ~* &* +@all");
    Access access =
        new Access() {
          @Override
          public List<String> serverArguments(NodeAddress address) {
            return List.of("--masterauth", "secret");
          }

          @Override
          public DefaultJedisClientConfig.Builder client() {
            return DefaultJedisClientConfig.builder().password("secret");
          }
        };
    assertRestartsAfterJoining(
        with(access, List.of("--requirepass", "secret"), List.of("--include", users.toString())));
  }

  private static void assertRestartsAfterJoining(List<String> arguments) {
    assertRestartsAfterJoining(withReplicas(arguments));
  }

  private static void assertRestartsAfterJoining(ElectionStage stage) {
    try (stage) {
      stage.awaitHealthy(stage.client());
      awaitFirstSaved(stage);

      stage.group().nodes().get(1).restart();
    }
  }

  /** The leader decides about all files at once, and then records the result. */
  private static void awaitFirstSaved(ElectionStage stage) {
    RedisNode first = stage.group().nodes().get(0);
    eventually()
        .until(
            () ->
                Optional.ofNullable(NodeFiles.saved(first).record())
                    .filter(file -> file.labels().stream().anyMatch(LabelledNode::saved))
                    .isPresent());
  }

  @Test
  void serversWithAPasswordInTheirArgumentsAreSaved() {
    try (ElectionStage stage = new ElectionStage(Access.password("secret"), s -> s.group(2))) {
      adopt(stage).restart();
    }
  }

  @Test
  void serversWithAnAclFileAreSaved() throws IOException {
    Path users = Files.writeString(directory.resolve("users.acl"), "user app on >secret ~* +@all");
    try (ElectionStage stage = withReplicas(List.of("--aclfile", users.toString()))) {
      adopt(stage);
      stage.group().nodes().get(1).restart();
    }
  }

  @Test
  void theForbiddingWordTakesPrecedenceOverTheAllowingOne() {
    try (ElectionStage stage = new ElectionStage(2)) {
      RedisNode node = stage.group().nodes().get(1);
      node.command(
          "CONFIG",
          "SET",
          Register.SETTING,
          "jedis-failover-rewrite=no jedis-failover-rewrite=yes");

      stage.awaitHealthy(stage.client());
      awaitFirstSaved(stage);

      assertThat(node.configuration()).isEmpty();
    }
  }

  @Test
  void theAllowingWordTakesEffectOnARunningServer() {
    try (ElectionStage stage = new ElectionStage(2)) {
      RedisNode node = stage.group().nodes().get(1);
      node.command("ACL", "SETUSER", "app");
      stage.awaitHealthy(stage.client());
      awaitFirstSaved(stage);
      assertThat(node.configuration()).isEmpty();

      node.command("CONFIG", "SET", Register.SETTING, "jedis-failover-rewrite=yes");

      awaitLabelsSaved(stage.group());
    }
  }

  /** Only the two replicas get the arguments. */
  private static ElectionStage withReplicas(List<String> arguments) {
    return with(Access.OPEN, List.of(), arguments);
  }

  private static ElectionStage with(Access access, List<String> ofMaster, List<String> ofReplicas) {
    String[] words = ofReplicas.toArray(String[]::new);
    return new ElectionStage(
        access,
        servers -> {
          RedisNode master = servers.start(ofMaster.toArray(String[]::new));
          master.promote(); // The first rewrite does not wait if a command has set the role.
          RedisGroup group =
              new RedisGroup(List.of(master, servers.start(words), servers.start(words)));
          group.nodes().subList(1, 3).forEach(node -> node.replicaOf(master));
          group.awaitInSync(master);
          return group;
        });
  }

  private String compileModule() throws IOException, InterruptedException {
    String file = directory.resolve("empty.so").toString();
    ProcessBuilder builder = new ProcessBuilder("gcc", "-shared", "-fPIC", "-o", file, "-xc", "-");
    Process gcc;
    try {
      gcc = builder.redirectErrorStream(true).start();
    } catch (IOException e) {
      return abort("needs gcc");
    }
    try (OutputStream source = gcc.getOutputStream()) {
      source.write(MODULE.getBytes(StandardCharsets.UTF_8));
    }
    String output = new String(gcc.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(gcc.waitFor()).as(output).isZero();
    return file;
  }
}
