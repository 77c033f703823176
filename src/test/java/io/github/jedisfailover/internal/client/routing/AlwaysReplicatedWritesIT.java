package io.github.jedisfailover.internal.client.routing;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Protocol.Command;

/** Uses the master's offset to check which writes are replicated even if they change nothing. */
class AlwaysReplicatedWritesIT {
  private static final String[] ALWAYS = {
    "SET k v",
    "SET k v EX 100",
    "SET k v px 100000",
    "SETEX k 100 v",
    "PSETEX k 100000 v",
    "MSET k v",
    "INCR n",
    "INCRBY n 0",
    "DECR n",
    "DECRBY n 0",
    "INCRBYFLOAT f 0",
    "APPEND k x",
    "HSET h a 1",
    "HMSET h a 1",
    "HINCRBY h a 0",
    "HINCRBYFLOAT h a 0",
    "LPUSH l x",
    "RPUSH l x"
  };

  private static final String[] NOT_ALWAYS = {
    "SET k v NX", "SET k v XX", "SET k v KEEPTTL", "SET k v GET", "SET k v NX GET",
    "SET k v PXAT 1", "DEL none", "SADD s x", "SETNX k v", "LPOP none"
  };

  private static final String[] AS_SENT = {
    "SET k v",
    "SET a-longer-key a-longer-value",
    "MSET k v k2 v2",
    "INCR n",
    "INCRBY n 10",
    "DECR n",
    "DECRBY n 10",
    "APPEND k more",
    "SETNX new v",
    "HSET h f 1",
    "HMSET h f 1 g 2",
    "HDEL h f",
    "LPUSH l a b",
    "RPUSH l c",
    "LPOP l",
    "RPOP l",
    "LREM l 0 a",
    "LTRIM l 0 5",
    "SADD s a",
    "SREM s a",
    "ZADD z 1 a",
    "ZINCRBY z 1 a",
    "ZREM z a",
    "DEL k k2"
  };

  /** A server without {@code HEXPIRE} ignores that step. */
  private static final String EXPIRE_LATER =
      """
      redis.call('HSET', KEYS[1], 'f', '1', 'g', '1')
      redis.pcall('HEXPIRE', KEYS[1], '3600', 'FIELDS', '2', 'f', 'g')
      return redis.call('EXPIRE', KEYS[2], '3600')
      """;

  /** The size in bytes of the PING that a master periodically sends to its replicas. */
  private static final long PING = 14;

  private static CommandArguments command(String line) {
    String[] words = line.split(" ");
    CommandArguments command = new CommandArguments(Command.valueOf(words[0]));
    Arrays.stream(words).skip(1).forEach(command::add);
    return command;
  }

  @Test
  void everyListedWriteIsReplicatedEachTimeItRuns() {
    try (RedisServers servers = RedisServers.open()) {
      RedisGroup group = servers.group(1);
      RedisNode master = group.master();
      for (String line : ALWAYS) {
        assertThat(AlwaysReplicatedWrites.contain(command(line))).as(line).isTrue();
        String[] words = line.split(" ");
        for (int time = 1; time <= 3; time++) {
          long before = offset(master);
          master.command(words[0], Arrays.copyOfRange(words, 1, words.length));
          // A periodic PING alone would not advance the offset this far.
          assertThat(offset(master) - before).as("%s, time %d", line, time).isGreaterThan(PING);
        }
      }
    }
  }

  private static long offset(RedisNode master) {
    return Long.parseLong(master.info("replication").get("master_repl_offset"));
  }

  @Test
  void otherWritesAreNotClassifiedAsAlwaysReplicated() {
    for (String line : NOT_ALWAYS) {
      assertThat(AlwaysReplicatedWrites.contain(command(line))).as(line).isFalse();
    }
  }

  /** Each command runs twice, because some commands have no effect the second time. */
  @Test
  void thePredictedSizeMatchesTheOffsetIncreaseModuloPings() {
    try (RedisServers servers = RedisServers.open()) {
      RedisNode master = servers.group(1).master();
      master.command("MSET", "k", "v", "n", "1");
      for (String line : AS_SENT) {
        String[] words = line.split(" ");
        for (int time = 1; time <= 2; time++) {
          long before = offset(master);
          master.command(words[0], Arrays.copyOfRange(words, 1, words.length));
          assertThat((offset(master) - before) % PING)
              .as("%s, time %d", line, time)
              .isIn(0L, ReplicationStreamSize.of(command(line)) % PING);
        }
      }
    }
  }

  @Test
  void commandsThatTheServerMayRewriteHaveNoKnownSize() {
    for (String line :
        new String[] {
          "SET k v EX 10", "SETEX k 10 v", "SPOP s", "EXPIRE k 10", "HSETNX h i 1", "HINCRBY h f 1"
        }) {
      assertThat(ReplicationStreamSize.of(command(line))).as(line).isZero();
    }
  }

  /** Valkey rewrites some writes to a hash whose fields expire. */
  @Test
  void aKnownSizeIsExactAlsoIfKeysAndFieldsExpire() {
    List<String> lines = List.of(AS_SENT);
    assertThat(lines.stream().map(line -> line.split(" ")[0]))
        .containsAll(CommandTraits.Trait.REPLICATED_AS_SENT.names());
    try (RedisServers servers = RedisServers.open()) {
      RedisNode master = servers.group(1).master();
      master.command("CONFIG", "SET", "repl-ping-replica-period", "3600");
      for (String line : lines) {
        String[] words = line.split(" ");
        master.command("EVAL", EXPIRE_LATER, "2", "h", words[1]);
        long before = offset(master);
        master.command(words[0], Arrays.copyOfRange(words, 1, words.length));
        assertThat(offset(master) - before)
            .as(line)
            .isIn(0L, ReplicationStreamSize.of(command(line)));
      }
    }
  }
}
