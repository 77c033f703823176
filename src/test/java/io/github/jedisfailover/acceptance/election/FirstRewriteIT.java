package io.github.jedisfailover.acceptance.election;

import static io.github.jedisfailover.acceptance.election.NodeFiles.awaitLabelsSaved;
import static io.github.jedisfailover.acceptance.fixture.ElectionStage.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.ElectionStage;
import io.github.jedisfailover.exceptions.MasterUnavailableException;
import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.program.cli.Printed;
import io.github.jedisfailover.internal.program.cli.console.Exit;
import io.github.jedisfailover.testing.Access;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.NeedsRedis7;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.exceptions.JedisException;

/** Servers with fixed roles keep their files until a restart needs the election state. */
class FirstRewriteIT {
  private static final NodeAddress NOBODY = CoreAction.Detach.NOBODY;

  private final ElectionStage stage =
      new ElectionStage(Access.password("secret"), FirstRewriteIT::startWithFixedRoles);
  private final RedisGroup group = stage.group();
  private final RedisNode master = group.master();
  private final List<RedisNode> replicas = group.replicas();

  private static RedisGroup startWithFixedRoles(RedisServers servers) {
    RedisNode first = servers.start();
    String[] role = {"--replicaof", first.address().host(), Integer.toString(first.port())};
    RedisGroup started = new RedisGroup(List.of(first, servers.start(role), servers.start(role)));
    started.awaitInSync(first);
    return started;
  }

  @AfterEach
  void close() {
    stage.close();
  }

  /** Returns once the leader has decided about each file. */
  private RedisFailoverClient start() {
    RedisFailoverClient client = stage.client();
    stage.awaitHealthy(client);
    client.mset("order", "paid", "cart", "open");
    client.del("cart");
    group.awaitReplicated();
    eventually().until(() -> group.nodes().stream().allMatch(FirstRewriteIT::wasExamined));
    return client;
  }

  private static boolean wasExamined(RedisNode node) {
    return node.calls("acl|list") + node.calls("acl") > 0;
  }

  private Printed run(String command) {
    String all = group.nodes().stream().map(Object::toString).collect(Collectors.joining(","));
    return Printed.here(
        Map.of("JEDIS_FAILOVER_PASSWORD", "secret"),
        (command + " --timeout 30s -n " + all).split(" "));
  }

  /** As with Redis' defaults, it has save points, and waits before it overwrites its replicas. */
  private void startMaster() {
    master.start(
        "--save", "3600", "1", "--repl-diskless-sync", "yes", "--repl-diskless-sync-delay", "600");
  }

  private void allowSynchronization() {
    eventually()
        .ignoreExceptions()
        .until(() -> "OK".equals(master.command("CONFIG", "SET", "repl-diskless-sync-delay", "0")));
  }

  /** The test kit's servers may otherwise delete the snapshot after a synchronization. */
  private static void save(RedisNode node) {
    node.command("CONFIG", "SET", "rdb-del-sync-files", "no");
    node.command("SAVE");
  }

  private static void awaitOrder(RedisFailoverClient client) {
    eventually().ignoreExceptions().until(() -> "OK".equals(client.set("invoice", "sent")));
    assertThat(client.mget("order", "cart")).containsExactly("paid", null);
  }

  @Test
  void deploymentsChangeNoFile() {
    start().close();
    stage.awaitHealthy(start());

    assertThat(run("doctor").out()).contains("members-on-one-host").doesNotContain("state-unsaved");
    assertThat(group.nodes()).allMatch(node -> node.configuration().isEmpty());
  }

  @Test
  void theFirstFailoverSavesAllFiles() {
    RedisFailoverClient client = start();

    master.kill();
    awaitOrder(client);
    master.start();

    stage.awaitHealthy(client);
    awaitLabelsSaved(group);
  }

  @Test
  void aPauseIsSavedAlthoughNoApplicationRuns() {
    start().close();

    run("pause").ends(Exit.FINE);

    assertThat(group.nodes())
        .map(node -> NodeFiles.saved(node).record())
        .allMatch(saved -> saved != null && saved.paused());
  }

  @Test
  void aMissingReplicaMakesTheOthersSave() {
    RedisFailoverClient client = start();

    replicas.get(0).kill();
    eventually().until(() -> NodeFiles.saved(master).isMarkedSaved());
    eventually().until(() -> NodeFiles.saved(replicas.get(1)).isMarkedSaved());
    master.kill();
    startMaster();

    eventually().until(() -> "master".equals(replicas.get(1).role()));
    awaitOrder(client);
  }

  @Test
  void aRoleFromACommandIsSaved() {
    replicas.get(0).replicaOf(master);

    start();

    awaitLabelsSaved(group);
  }

  @ParameterizedTest
  @CsvSource({"durability, async", "whenUncertain, strict", "whenUncertain, promote"})
  void otherRulesForRestartsNeedTheSavedState(String setting, String value) {
    stage.client(Map.of(setting, value));

    awaitLabelsSaved(group);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void allNodesRestartWithoutAnOperator(boolean applicationRuns) {
    RedisFailoverClient first = start();
    if (!applicationRuns) {
      first.close();
    }
    group.nodes().forEach(FirstRewriteIT::save);
    master.freeze();
    replicas.forEach(RedisNode::kill);
    master.kill();
    group.nodes().forEach(RedisNode::start);

    RedisFailoverClient client = applicationRuns ? first : stage.client();

    awaitOrder(client);
    stage.awaitHealthy(client);
  }

  @Test
  void writesResumeAfterOneOfTwoCrashedReplicasHasReturned() {
    start().close();
    replicas.forEach(RedisNode::kill);
    replicas.get(0).start();

    awaitOrder(stage.client());
  }

  /** The master cannot vote, so no leader exists that would protect the other replica. */
  @Test
  void aMasterThatReturnsEmptyBeforeACrashedReplicaOverwritesNothing() {
    start().close();
    replicas.get(0).kill();
    master.kill();
    startMaster();

    RedisFailoverClient client = stage.client(Map.of("startTimeout", "0s"));
    eventually().until(() -> replicas.get(1).isReplicaOf(NOBODY));
    replicas.get(0).start();

    eventually().until(() -> "master".equals(replicas.get(1).role()));
    allowSynchronization();
    awaitOrder(client);
  }

  @Test
  @NeedsRedis7("a master that keeps the replication ID of its snapshot")
  void aNewerSnapshotSurvivesAColdStartInWhichOneNodeIsLate() {
    master.command("SET", "order", "new");
    save(master);
    start().close();
    save(replicas.get(1));
    group.nodes().forEach(RedisNode::kill);
    startMaster();
    replicas.get(1).start();

    RedisFailoverClient client = stage.client(Map.of("startTimeout", "0s"));
    eventually().until(() -> replicas.get(1).isReplicaOf(NOBODY));
    assertThatThrownBy(() -> client.failingFast().get("order")).isInstanceOf(JedisException.class);
    replicas.get(0).start();

    eventually().until(() -> "master".equals(replicas.get(1).role()));
    allowSynchronization();
    awaitOrder(client);
  }

  @Test
  @NeedsRedis7("a master that keeps the replication ID of its snapshot")
  void noWriteIsTakenWhileTheNodeWithTheNewestSnapshotIsLate() {
    master.command("SET", "order", "new");
    group.awaitReplicated();
    List.of(master, replicas.get(0)).forEach(FirstRewriteIT::save);
    start().close();
    save(replicas.get(1));
    group.nodes().forEach(RedisNode::kill);
    startMaster();
    allowSynchronization();
    replicas.get(0).start();
    eventually().until(() -> replicas.get(0).isInSyncWith(master.address()));
    master.command("CONFIG", "SET", "repl-diskless-sync-delay", "600");

    RedisFailoverClient client = stage.client(Map.of("startTimeout", "0s", "callTimeout", "3s"));
    eventually().until(() -> client.health().reasons().toString().contains("needs all nodes"));
    assertThatThrownBy(() -> client.set("order", "lost"))
        .isInstanceOf(MasterUnavailableException.class);
    replicas.get(1).start();

    eventually().until(() -> "master".equals(replicas.get(1).role()));
    awaitOrder(client);
  }

  /** A node that is loading answers, but does not show the offset of its snapshot yet. */
  @Test
  @NeedsRedis7("a master that keeps the replication ID of its snapshot")
  void noWriteIsTakenWhileTheNodeWithTheNewestSnapshotIsLoading() {
    RedisNode slow = replicas.get(1);
    master.command("EVAL", "for i = 1, 20000 do redis.call('SETRANGE', i, 1024, 'x') end", "0");
    group.awaitReplicated();
    List.of(master, replicas.get(0)).forEach(FirstRewriteIT::save);
    start().close();
    slow.command("CONFIG", "SET", "rdbcompression", "no");
    save(slow);
    group.nodes().forEach(RedisNode::kill);
    startMaster();
    allowSynchronization();
    replicas.get(0).start();
    eventually().until(() -> replicas.get(0).isInSyncWith(master.address()));
    master.command("CONFIG", "SET", "repl-diskless-sync-delay", "600");
    CompletableFuture<RedisNode> loaded =
        CompletableFuture.supplyAsync(
            () ->
                slow.start(
                    "--key-load-delay", "3000", "--loading-process-events-interval-bytes", "1024"));
    eventually()
        .ignoreExceptions()
        .until(() -> "1".equals(slow.info("persistence").get("loading")));

    RedisFailoverClient client = stage.client(Map.of("startTimeout", "0s", "callTimeout", "3s"));
    eventually().until(() -> client.health().reasons().toString().contains("loaded their data"));
    assertThatThrownBy(() -> client.set("order", "lost"))
        .isInstanceOf(MasterUnavailableException.class);
    slow.command("CONFIG", "SET", "key-load-delay", "0");
    loaded.join();

    eventually().until(() -> "master".equals(slow.role()));
    awaitOrder(client);
  }
}
