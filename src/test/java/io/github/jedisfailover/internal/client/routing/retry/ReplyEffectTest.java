package io.github.jedisfailover.internal.client.routing.retry;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.util.SafeEncoder;

class ReplyEffectTest {
  @ParameterizedTest(name = "{1} {2}: {3}")
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          ANSWERED       | INCR | n |
          ANSWERED       | INCR | n | ERR value is not an integer or out of range
          ANSWERED       | FOO  | n | ERR unknown command 'FOO', with args beginning with: 'READONLY You can't write against a read only replica.'
          REJECTED       | INCR | n | OOM command not allowed when used memory > 'maxmemory'.
          REJECTED       | INCR | n | NOPERM this user has no permissions to run the 'incr' command
          REFUSED        | INCR | n | NOREPLICAS Not enough good replicas to write.
          DEMOTED        | INCR | n | READONLY You can't write against a read only replica.
          REFUSED_MIDWAY | WAIT | 1 | UNBLOCKED force unblock from blocking operation
          ANSWERED       | EVAL | call('incr') | OOM command not allowed when used memory > 'maxmemory'.
          ANSWERED       | EVAL | call('incr') | READONLY by decree
          ANSWERED       | EVAL | 't write against a read only replica | READONLY You can't write against a read only replica.
          ANSWERED       | EVAL | NOSCRIPT No matching script | NOSCRIPT No matching script.
          REJECTED       | EVALSHA | abc | NOSCRIPT No matching script. Please use EVAL.
          DEMOTED        | EVAL | call('incr') | ERR Error running script (call to f_abc): @user_script:1: @user_script: 1: -READONLY You can't write against a read only replica.
          DEMOTED        | EVAL | call('incr') call('publish') | READONLY You can't write against a read only replica.
          DEMOTED        | EVAL | call('publish') call('incr') | READONLY Can not run script with write flag on readonly replica
          DEMOTED_MIDWAY | EVAL | call('publish') call('incr') | READONLY You can't write against a read only replica.
          DEMOTED_MIDWAY | eval | call('publish') call('incr') | READONLY You can't write against a read only replica.
          REFUSED_MIDWAY | EVAL | call('publish') call('incr') | NOREPLICAS Not enough good replicas to write.
          REFUSED        | EVAL | call('publish') call('incr') | LOADING Redis is loading the dataset in memory
          """)
  void theErrorAndTheCommandDecide(
      ReplyEffect expected, String name, String argument, String error) {
    CommandArguments command = new CommandArguments(() -> SafeEncoder.encode(name)).add(argument);
    assertThat(ReplyEffect.of(error, command)).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({
    "EVAL, return 1, false",
    "EVAL, call('PUBLISH'), true",
    "EVALSHA, abc, true",
    "PUBLISH, news, true"
  })
  void onlyAKnownScriptWithoutMessagesHasNoEffectAtAReplica(
      Command name, String argument, boolean mayHaveRun) {
    ReplyEffect effect = ReplyEffect.ANSWERED.atReplica(new CommandArguments(name).add(argument));
    assertThat(effect.mayHaveRun()).isEqualTo(mayHaveRun);
  }
}
