package io.github.jedisfailover.internal.base.jedis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.ReplicatedRedis;
import io.github.jedisfailover.testsupport.NeedsRedis7;
import io.github.jedisfailover.testsupport.Waits;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Connection;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.Transaction;

class JedisOverClientIT {
  private final ReplicatedRedis redis = ReplicatedRedis.start();
  private final RedisFailoverClient client = redis.client();
  private final JedisOverClient jedis = new JedisOverClient(client);

  @AfterEach
  void close() {
    client.close();
    redis.close();
  }

  @Test
  void pendingRepliesSelectAndWatchDoNotAffectTheNextBorrower() {
    client.set("k", "v");

    JedisOverClient replies = new JedisOverClient(client);
    replies.pipelined().get("k");
    replies.disconnect();
    assertThat(client.incr("n")).isEqualTo(1);

    JedisOverClient database = new JedisOverClient(client);
    database.select(3);
    database.disconnect();
    assertThat(client.exists("k")).isTrue();
    assertThat(client.incr("n")).isEqualTo(2); // at the master

    JedisOverClient watching = new JedisOverClient(client);
    watching.watch("k");
    watching.disconnect();
    client.set("k", "w");
    JedisOverClient next = new JedisOverClient(client);
    Transaction transaction = next.multi();
    transaction.incr("n");
    assertThat(transaction.exec()).containsExactly(3L);
    next.disconnect();
  }

  /** Jedis sends INFO and reads its reply in two separate steps. */
  @Test
  void aReadInFlightWhenTheMasterIsKilledIsRetriedOnTheNewMaster() throws Exception {
    client.set("k", "v"); // This leaves a pooled connection for the read.
    redis.awaitReplicasInSync();
    RedisNode master = redis.freezeMaster();
    FutureTask<String> read = new FutureTask<>(() -> jedis.info("replication"));
    Thread caller = started(read);
    await("it waits for its reply")
        .pollInterval(Duration.ofMillis(10))
        .until(() -> Arrays.toString(caller.getStackTrace()).contains("SocketInputStream.read"));
    master.kill();
    assertThat(Waits.resultOf(read)).contains("role:master");
  }

  @Test
  @NeedsRedis7("PEXPIRETIME")
  void aWriteInFlightWhenTheMasterIsKilledIsAppliedOnce() throws Exception {
    RedisNode master = redis.master();
    master.command("CLIENT", "PAUSE", "60000", "WRITE");
    FutureTask<Object> write = new FutureTask<>(() -> jedis.sendCommand(Command.INCR, "n"));
    started(write);
    await("the server has it")
        .pollInterval(Duration.ofMillis(10))
        .until(() -> "1".equals(master.info("clients").get("blocked_clients")));
    master.kill();
    assertThat(Waits.resultOf(write)).isEqualTo(1L);
    assertThat(jedis.get("n")).isEqualTo("1");
  }

  private static Thread started(Runnable task) {
    Thread caller = new Thread(task, "test-call");
    caller.start();
    return caller;
  }

  @Test
  void rawCommandsSupportPipeliningBlockingAndSelect() {
    Connection connection = jedis.getConnection();
    connection.sendCommand(Command.ECHO, "first");
    connection.sendCommand(Command.ECHO, "second");
    assertThat(connection.getBulkReply()).isEqualTo("first");
    assertThat(connection.getBulkReply()).isEqualTo("second");
    jedis.disconnect();

    client.rpush("jobs", "a");
    assertThat((List<?>) jedis.sendBlockingCommand(Command.BLPOP, "jobs", "0")).hasSize(2);
    assertThat(jedis.sendCommand(() -> "select".getBytes(StandardCharsets.UTF_8), "3"))
        .isEqualTo("OK".getBytes(StandardCharsets.UTF_8));
    assertThat(jedis.dbSize()).as("in the database that was chosen").isZero();
    jedis.disconnect();
  }
}
