package io.github.jedisfailover.internal.base.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.NullAndEmptySource;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.exceptions.JedisDataException;

class ServerErrorTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          NOAUTH          | NOAUTH Authentication required.
          WRONGPASS       | WRONGPASS invalid username-password pair or user is disabled.
          NOPERM          | NOPERM this user has no permissions to run the 'info' command
          READONLY        | READONLY You can't write against a read only replica.
          READONLY        | READONLY
          LOADING         | LOADING Redis is loading the dataset in memory
          BUSY            | BUSY Redis is busy running a script.
          MASTERDOWN      | MASTERDOWN Link with MASTER is down
          NOREPLICAS      | NOREPLICAS Not enough good replicas to write.
          CLUSTERDOWN     | CLUSTERDOWN The cluster is down
          OOM             | OOM command not allowed when used memory > 'maxmemory'.
          MISCONF         | MISCONF Errors writing to the AOF file: No space left on device
          EXECABORT       | EXECABORT Transaction discarded because of previous errors.
          FORCE_UNBLOCKED | UNBLOCKED force unblock from blocking operation
          UNKNOWN_COMMAND | ERR unknown command 'SENTINEL', with args beginning with:
          INPROG          | INPROG Failover already in progress
          NOQUORUM        | NOQUORUM 1 usable Sentinels.
          """)
  void theFirstWordsDecide(ServerError expected, String reply) {
    assertThat(ServerError.of(reply)).isEqualTo(expected);
    assertThat(ServerError.of(new JedisDataException(reply))).isEqualTo(expected);
  }

  @ParameterizedTest
  @NullAndEmptySource
  @ValueSource(
      strings = {
        "PONG",
        "BUSYGROUP Consumer Group name already exists",
        "BUSYKEY Target key name already exists.",
        "UNBLOCKED client unblocked via CLIENT UNBLOCK",
        "ERR unknown subcommand 'SETTLE'",
        "ERR Error running script: -READONLY You can't write against a read only replica.",
        "loading the dataset",
        " LOADING"
      })
  void anyOtherTextIsOther(String reply) {
    assertThat(ServerError.of(reply)).isEqualTo(ServerError.OTHER);
  }

  @Test
  void theCauseOfAnExceptionIsNotExamined() {
    Throwable wrapped = new IllegalStateException("failed", new JedisDataException("NOAUTH"));
    assertThat(ServerError.of(wrapped)).isEqualTo(ServerError.OTHER);
  }
}
