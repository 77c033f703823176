package io.github.jedisfailover.internal.client.routing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.util.SafeEncoder;

class JobsAndLocksTest {
  @ParameterizedTest
  @CsvSource({
    "RPOP jobs, job, true",
    "BLMOVE a b LEFT LEFT 1, job, true",
    "XREADGROUP GROUP g c STREAMS s >, job, true",
    "SET lock me NX PX 100, OK, true",
    "SET lock me px 100 nx, OK, true",
    "SETNX lock me, 1, true",
    "SET key nx, OK, false",
    "SET key value EX 10, OK, false",
    "SETNX lock me, 0, false",
    "RPOP jobs, , false",
    "SET lock me NX, , false",
    "INCR n, 7, false",
  })
  void detectsRepliesThatDeliverAJobOrGrantALock(String command, String reply, boolean news) {
    List<String> words = List.of(command.split(" "));
    CommandArguments arguments = new CommandArguments(Command.valueOf(words.get(0)));
    words.stream().skip(1).forEach(arguments::add);
    Object said = reply;
    if (reply != null) {
      said = reply.matches("\\d+") ? Long.valueOf(reply) : SafeEncoder.encode(reply);
    }
    assertThat(JobsAndLocks.isIn(arguments, said)).isEqualTo(news);
  }
}
