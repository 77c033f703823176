package io.github.jedisfailover.internal.client.routing;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import java.util.Arrays;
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
}
