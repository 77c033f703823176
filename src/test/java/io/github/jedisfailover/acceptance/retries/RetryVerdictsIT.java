package io.github.jedisfailover.acceptance.retries;

import static io.github.jedisfailover.acceptance.retries.RetryPath.POOLED;
import static io.github.jedisfailover.acceptance.retries.RetryPath.SPRING_TRANSACTION;
import static io.github.jedisfailover.acceptance.retries.RetryStage.KEY;
import static io.github.jedisfailover.acceptance.retries.RetryStage.OTHER_KEY;
import static io.github.jedisfailover.acceptance.retries.RetryStage.amongMarkers;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.writes.CommandProxy;
import io.github.jedisfailover.acceptance.writes.CommandProxy.Breakpoint;
import io.github.jedisfailover.config.Durability;
import io.github.jedisfailover.exceptions.OutcomeUnknownException;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testsupport.Markers;
import io.github.jedisfailover.testsupport.NeedsRedis7;
import io.github.jedisfailover.testsupport.Waits;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An unanswered write is retried only if the marker proves that the current master lacks it. */
@NeedsRedis7("PEXPIRETIME")
class RetryVerdictsIT {
  @AutoClose private final RetryStage stage = new RetryStage();

  @Test
  void aMasterWithoutTheMarkerGetsTheRetry() throws Exception {
    stage.openWarm(POOLED);
    stage.assertRetriedOnce(stage.loseWrite());
  }

  @ParameterizedTest
  @EnumSource(names = {"POOLED", "MULTIPLEXED", "PIPELINE", "MULTI"})
  void aWriteAfterScriptFlushStillHasItsMarker(RetryPath path) throws Exception {
    stage.openWarm(path);
    stage.master().command("SCRIPT", "FLUSH");
    Future<Long> call = stage.writeUnanswered();
    replicateAndFailOver(call);
    stage.assertUnknown(call, 1);

    stage.warmUp();
    stage.master().command("SCRIPT", "FLUSH");
    stage.master().command("DEL", KEY);
    stage.assertRetriedOnce(stage.loseWrite());
  }

  @Test
  void flushdbLeavesTheProof() throws Exception {
    stage.openWarm(POOLED).flushDB();
    stage.assertRetriedOnce(stage.loseWrite());
  }

  @Test
  void aMasterWhoseWritesArePausedAnswersTheCheck() throws Exception {
    stage.openWarm(POOLED);
    stage.stopReplication();
    Future<Long> call = stage.writeUnanswered();
    stage.crash(call);
    stage.successor().command("CLIENT", "PAUSE", "600000", "WRITE");
    stage.announceSuccessor();
    await().until(() -> !stage.proxy().exchanges("PEXPIRETIME").isEmpty());
    stage.master().command("CLIENT", "UNPAUSE");
    stage.assertRetriedOnce(call);
  }

  @Test
  void aSecondFailoverDuringTheCheckOnlyDelaysTheRetry() throws Exception {
    stage.openWarm(POOLED);
    Breakpoint check = stage.successorProxy().breakAt("PEXPIRETIME");
    Future<Long> call = stage.loseWrite();
    check.awaitRequest();
    stage.failOver(call);
    stage.assertRetriedOnce(call);
  }

  @Test
  void aMasterWithTheMarkerProvesNothingEvenIfItLacksTheWrite() throws Exception {
    stage.openWarm(POOLED);
    Future<Long> call = stage.runUnanswered(stage.markerKey(), () -> stage.append(KEY));
    replicateAndFailOver(call);
    stage.assertUnknown(call, 0);
  }

  @Test
  void aLaterMarkerProvesNothing() throws Exception {
    stage.openWarm(POOLED);
    Future<Long> call = stage.writeUnanswered();
    stage.append(OTHER_KEY);
    replicateAndFailOver(call);
    stage.assertUnknown(call, 1);
  }

  @ParameterizedTest
  @EnumSource(names = {"POOLED", "MULTIPLEXED", "PIPELINE", "MULTI", "TRANSACT"})
  void aWriteThatThrowsAfterItsVerdictIsNoLongerParked(RetryPath path) throws Exception {
    stage.openWarm(path);
    Future<Long> call = stage.writeUnanswered();
    stage.awaitReplicated();
    stage.crash(call);
    await("a parked call").until(() -> stage.parkedCalls() == 1);

    stage.replaceMaster();

    stage.assertUnknown(call, 1);
    assertThat(stage.parkedCalls()).as("parked calls").isZero();
  }

  enum KeyDamage {
    FLUSHED,
    EVICTED,
    TTL_SHORTENED
  }

  @ParameterizedTest
  @EnumSource
  void aMissingOrChangedKeyProvesNothing(KeyDamage damage) throws Exception {
    stage.openWarm(POOLED);
    Breakpoint write = stage.proxy().breakAt(KEY);
    Future<Long> call = stage.startWrite();
    write.awaitRequest();
    switch (damage) {
      case FLUSHED -> amongMarkers(stage.master(), "FLUSHDB");
      case EVICTED -> evictMarkerKey();
      case TTL_SHORTENED -> amongMarkers(stage.master(), "EXPIRE", stage.markerKey(), "120");
    }
    write.execute();
    replicateAndFailOver(call);
    stage.assertUnknown(call, 1);
  }

  private void evictMarkerKey() {
    stage.configure("maxmemory-policy", "volatile-ttl");
    stage.configure("maxmemory", "1");
    await().until(() -> stage.markerKeys().isEmpty());
    stage.configure("maxmemory", "0");
  }

  /** SET would not do as the marker, because a full server refuses it and still runs LPOP. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aPopAtAFullServerIsAppliedOnce(boolean replicated) throws Exception {
    stage.master().command("RPUSH", KEY, "first", "second");
    RedisFailoverClient client = stage.openWarm(POOLED);
    if (!replicated) {
      stage.stopReplication();
    }
    stage.configure("maxmemory", "1");
    Breakpoint marker = stage.proxy().breakAt(stage.markerKey());
    Future<String> call = stage.callers().submit(() -> client.lpop(KEY));
    assertThat(runWithoutReplies(marker)).contains("first");
    replicateAndFailOver(call);

    await().until(call::isDone);
    assertThat(2 - stage.length(KEY)).as("applications of the pop").isEqualTo(1);
    if (replicated) {
      stage.assertUnknown(call, 1);
    } else {
      assertThat(Waits.resultOf(call)).isEqualTo("first");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"BUSY", "NOREPLICAS"})
  void aWriteThatWasRefusedWithItsMarkerIsRetried(String refusal) throws Exception {
    stage.openWarm(POOLED);
    Breakpoint marker = stage.proxy().breakAt(stage.markerKey());
    Future<Long> call = stage.startWrite();
    marker.awaitRequest();
    if ("BUSY".equals(refusal)) {
      runEndlessScript(stage.master());
    } else {
      stage.configure("min-replicas-to-write", "5");
    }
    assertThat(runWithoutReplies(marker)).startsWith("-" + refusal);
    stage.failOver(call);
    stage.assertRetriedOnce(call);
  }

  private void runEndlessScript(RedisNode node) {
    node.command("CONFIG", "SET", "busy-reply-threshold", "10");
    stage.callers().submit(() -> node.command("EVAL", "while true do end", "0"));
    await()
        .untilAsserted(
            () -> assertThatThrownBy(() -> node.command("PING")).hasMessageStartingWith("BUSY"));
  }

  @ParameterizedTest
  @CsvSource({
    "POOLED, ASYNC",
    "MULTIPLEXED, ASYNC",
    "PIPELINE, ASYNC",
    "POOLED, REPLICATED",
    "MULTIPLEXED, REPLICATED",
    "PIPELINE, REPLICATED"
  })
  void aMarkerThatReturnedAnErrorProvesNothing(RetryPath path, Durability durability)
      throws Exception {
    stage.openWarm(path, builder -> builder.durability(durability));
    Breakpoint write = stage.proxy().breakAt(KEY);
    stage.configure("min-replicas-to-write", "5");
    Future<Long> call = stage.startWrite();
    write.awaitRequest();
    stage.configure("min-replicas-to-write", "0");
    write.execute();
    replicateAndFailOver(call);
    stage.assertUnknown(call, 1);
  }

  enum AofEnd {
    BEFORE_MARKER,
    INSIDE_WRITE,
    AFTER_WRITE
  }

  @ParameterizedTest
  @EnumSource
  void aRestartedMasterGetsTheRetryOnlyIfItsAofEndsBeforeTheMarker(AofEnd end) throws Exception {
    RedisNode master = stage.master();
    stage.removeReplicas();
    master.kill();
    master.start("--appendonly", "yes", "--appendfsync", "no");
    String directory = ((List<?>) master.command("CONFIG", "GET", "dir")).get(1).toString();
    Path aof = Path.of(directory, "appendonlydir", "appendonly.aof.1.incr.aof");
    stage.openWarm(POOLED);
    long beforeMarker = Files.size(aof);
    Breakpoint write = stage.proxy().breakAt(KEY);
    Future<Long> call = stage.startWrite();
    write.execute();

    master.kill();
    try (FileChannel file = FileChannel.open(aof, StandardOpenOption.WRITE)) {
      file.truncate(
          switch (end) {
            case BEFORE_MARKER -> beforeMarker;
            case INSIDE_WRITE -> file.size() - 5;
            case AFTER_WRITE -> file.size();
          });
    }
    master.start("--appendonly", "yes");
    write.disconnect();

    if (end == AofEnd.BEFORE_MARKER) {
      stage.assertRetriedOnce(call);
    } else {
      stage.assertUnknown(call, end == AofEnd.AFTER_WRITE ? 1 : 0);
    }
  }

  @Test
  void aRestartFromAnEarlierSnapshotGetsTheRetry() throws Exception {
    stage.removeReplicas();
    stage.openWarm(POOLED);
    stage.master().command("SAVE");
    Breakpoint write = stage.proxy().breakAt(KEY);
    Future<Long> call = stage.startWrite();
    write.execute();
    stage.master().kill();
    stage.master().start();
    write.disconnect();
    stage.assertRetriedOnce(call);
  }

  /** Only the run ID shows that the stalled write can still run after the check. */
  @ParameterizedTest
  @EnumSource(names = {"POOLED", "MULTIPLEXED", "PIPELINE"})
  void theSameProcessProvesNothing(RetryPath path) throws Exception {
    stage.openWarm(path);
    assertStalledWriteIsNotRetried();
  }

  /** The restored key must not make the new process look like the successor of itself. */
  @Test
  void theSameProcessProvesNothingAfterItRestoredTheKeyOfItsPredecessor() throws Exception {
    stage.removeReplicas();
    stage.openWarm(POOLED);
    stage.master().restart();
    await().ignoreException(OutcomeUnknownException.class).until(() -> stage.append(OTHER_KEY) > 0);
    assertStalledWriteIsNotRetried();
  }

  private void assertStalledWriteIsNotRetried() throws Exception {
    Breakpoint marker = stage.proxy().breakAt("PEXPIREAT");
    Future<Long> call = stage.startWrite();
    marker.disconnectClient();
    await().until(call::isDone);
    runWithoutReplies(marker);
    stage.assertUnknown(call, 1);
  }

  /** A replica can still receive the write, and then be promoted. */
  @Test
  void aReplicaProvesNothing() throws Exception {
    stage.openWarm(POOLED);
    CommandProxy former = stage.proxy();
    Breakpoint marker = former.breakAt(stage.markerKey());
    Future<Long> call = stage.startWrite();
    marker.awaitRequest();
    stage.announceSuccessor();
    // Only a pooled connection begins with the name of the client library.
    await().until(() -> !stage.proxy().exchanges("SETINFO").isEmpty());
    marker.resumeWithoutReplies();
    await().until(() -> stage.length(KEY) == 1);
    stage.master().promote();
    stage.assertUnknown(call, 1);
  }

  /** Without GT, the late marker would lower the counter below the stamp of the write. */
  @Test
  void anEarlierMarkerThatArrivesLateDoesNotHideTheWrite() throws Exception {
    stage.openWarm(POOLED);
    Breakpoint earlier = stage.proxy().breakAt(stage.markerKey());
    stage.callers().submit(() -> stage.append(OTHER_KEY));
    earlier.awaitRequest();
    Future<Long> call = stage.writeUnanswered();
    earlier.execute();
    replicateAndFailOver(call);
    stage.assertUnknown(call, 1);
  }

  /** Under the same name, the new counter could be below the stamp of the write. */
  @Test
  void theReplacementOfADeletedKeyDoesNotHideTheWrite() throws Exception {
    stage.openWarm(POOLED);
    for (int stamps = 0; stamps < 20; stamps++) {
      stage.append(OTHER_KEY);
    }
    Future<Long> call = stage.writeUnanswered();
    String deleted = stage.markerKey();
    amongMarkers(stage.master(), "DEL", deleted);
    await().until(() -> stage.append(OTHER_KEY) > 0 && !stage.markerKeys().isEmpty());
    String replacement = stage.markerKey();
    replicateAndFailOver(call);
    stage.assertUnknown(call, 1);
    assertThat(replacement).isNotEqualTo(deleted);
  }

  /** A remembered verdict of the first successor would be wrong for the second. */
  @ParameterizedTest
  @EnumSource
  void afterAnAbandonedPromotionAMasterWithTheWriteDoesNotGetItAgain(RetryPath path)
      throws Exception {
    Future<Long> call = retryAtARefusingSuccessor(path);
    abandonPromotion(call);
    stage.assertUnknown(call, 1);
  }

  @ParameterizedTest
  @EnumSource(names = {"POOLED", "MULTIPLEXED", "PIPELINE", "MULTI", "TRANSACT"})
  void afterAnAbandonedPromotionAMasterWithoutTheWriteGetsTheRetry(RetryPath path)
      throws Exception {
    Future<Long> call = retryAtARefusingSuccessor(path);
    stage.successor().replicaOf(stage.master());
    await().until(() -> stage.successor().isInSyncWith(stage.master().address()));
    abandonPromotion(call);
    stage.assertRetriedOnce(call);
  }

  @Test
  void anInterruptDoesNotLetASpringCommitSkipTheNextMastersVerdict() throws Exception {
    Future<Long> call = retryAtARefusingSuccessor(SPRING_TRANSACTION);
    Breakpoint check = stage.successorProxy().breakAt("PEXPIRETIME");
    abandonPromotion(call);
    check.execute();
    stage.callers().interrupt(call);
    check.deliverReply();
    stage.assertUnknown(call, 1);
  }

  /** The client has never seen the text, so only Spring can answer NOSCRIPT, with a new call. */
  @Test
  void springsEvalAfterNoscriptDoesNotSkipTheNextMastersVerdict() throws Exception {
    stage.master().command("SCRIPT", "LOAD", RetryPath.APPEND.getScriptAsString());
    Future<Long> call = retryAtARefusingSuccessor(RetryPath.SPRING_SCRIPT);
    abandonPromotion(call);
    stage.assertUnknown(call, 1);
  }

  /** The write reaches only the second replica. The first is promoted, and refuses all writes. */
  private Future<Long> retryAtARefusingSuccessor(RetryPath path) throws Exception {
    stage.openWarm(path);
    stage.successor().promote();
    stage.successor().command("CONFIG", "SET", "min-replicas-to-write", "5");
    Future<Long> call = stage.writeUnanswered();
    stage.awaitReplicated();
    stage.crash(call);
    stage.announceSuccessor();
    await()
        .until(
            () ->
                stage.proxy().exchanges(KEY).stream()
                    .anyMatch(retry -> retry.reply().contains("NOREPLICAS")));
    return call;
  }

  /** Holds the client at its next SET of a marker key, so that no write is in flight. */
  private void abandonPromotion(Future<?> call) {
    Breakpoint creation = stage.proxy().breakAt("SET");
    await().until(() -> creation.isReached() || call.isDone());
    stage.failOver(call);
  }

  @Test
  void aUserWithoutAccessToTheKeyGetsNoRetry() throws Exception {
    stage.denyMarkerKeys();
    stage.openWarm(POOLED);
    stage.assertUnknown(stage.loseWrite(), 0);
  }

  /** The narrow user may run no script, so its marker is in the application's database. */
  @ParameterizedTest
  @CsvSource({"user app, 15", "ACL SETUSER app, 0"})
  void theDocumentedUsersGetTheRetry(String start, int database) throws Exception {
    String rules =
        Files.readAllLines(Path.of("src/site/markdown/security.md")).stream()
            .filter(line -> line.startsWith(start + " "))
            .findFirst()
            .orElseThrow()
            .substring(start.length() + 1);
    stage.setUser("app", rules);
    stage.openWarm(
        POOLED, builder -> builder.settings(Map.of("user", "app", "password", "app-secret")));
    assertThat(Markers.in(database, stage.master(), Markers.PATTERN)).hasSize(1);
    stage.assertRetriedOnce(stage.loseWrite());
  }

  /** Runs the held marker and its write, and returns the reply that the client does not get. */
  private String runWithoutReplies(Breakpoint marker) {
    int earlier = stage.proxy().exchanges(KEY).size();
    marker.resumeWithoutReplies();
    await().until(() -> stage.proxy().exchanges(KEY).size() > earlier);
    return stage.proxy().exchanges(KEY).get(earlier).reply();
  }

  private void replicateAndFailOver(Future<?> call) {
    stage.awaitReplicated();
    stage.failOver(call);
  }
}
