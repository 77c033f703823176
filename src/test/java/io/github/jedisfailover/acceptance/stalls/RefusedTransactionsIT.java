package io.github.jedisfailover.acceptance.stalls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.acceptance.fixture.FaultStage;
import io.github.jedisfailover.config.Durability;
import io.github.jedisfailover.testsupport.NeedsRedis7;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import redis.clients.jedis.Jedis;

/** A transaction that {@code NOREPLICAS} refuses keeps its connection, and is then applied once. */
@NeedsRedis7("PEXPIRETIME")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RefusedTransactionsIT {
  private static final int ATTEMPTS = 20;

  /** The client may also open a connection for a probe or for its marker key. */
  private static final int OTHER_CONNECTIONS = 3;

  private StallStage stage;
  private Jedis admin;

  @BeforeAll
  void open() {
    stage = new StallStage();
    admin = new Jedis(stage.master.address().host(), stage.master.port(), FaultStage.CONNECTIONS);
  }

  @AfterAll
  void close() {
    admin.close();
    stage.close();
  }

  @ParameterizedTest(name = "{0}, {1}, retryWrites {2}")
  @CsvSource({
    "TRANSACTION, ASYNC, true",
    "TRANSACTION, REPLICATED, true",
    "TRANSACT, ASYNC, false",
    "TRANSACT, ASYNC, true",
    "TRANSACT, REPLICATED, false",
    "TRANSACT, REPLICATED, true"
  })
  void theAttemptsShareAConnection(WritePath path, Durability durability, String retryWrites) {
    Map<String, String> settings =
        Map.of("retryWrites", retryWrites, "retry.maxBackoff", "10ms", "socketTimeout", "10m");
    Caller caller = stage.caller(retryWrites, settings, path, durability);
    caller.warmUp();
    admin.configSet("min-replicas-to-write", "3");
    admin.configResetStat();

    Writes write = Writes.start(List.of(caller));
    long opened;
    try {
      await()
          .pollInSameThread()
          .untilAsserted(
              () ->
                  assertThat(number("commandstats", "cmdstat_multi:calls="))
                      .as("attempts")
                      .isGreaterThan(ATTEMPTS));
      opened = number("stats", "total_connections_received:");
      write.assertWaiting();
    } finally {
      admin.configSet("min-replicas-to-write", "0");
    }

    write.assertCounted(1, stage.master);
    assertThat(opened).as("new connections").isLessThanOrEqualTo(OTHER_CONNECTIONS);
  }

  /** Without {@code retryWrites}, a refused {@code multi()} throws, and the application retries. */
  @ParameterizedTest
  @EnumSource(names = {"ASYNC", "REPLICATED"})
  void theApplicationsRetriesShareAConnection(Durability durability) {
    Caller caller =
        stage.caller("plain", Map.of("socketTimeout", "10m"), WritePath.TRANSACTION, durability);
    caller.warmUp();
    admin.configSet("min-replicas-to-write", "3");
    admin.configResetStat();

    long opened;
    try {
      for (int i = 0; i < ATTEMPTS; i++) {
        assertThatThrownBy(() -> caller.path().increment(caller.redis(), caller.name()))
            .hasStackTraceContaining("NOREPLICAS");
      }
      opened = number("stats", "total_connections_received:");
    } finally {
      admin.configSet("min-replicas-to-write", "0");
    }

    Writes.start(List.of(caller)).assertCounted(1, stage.master);
    assertThat(opened).as("new connections").isLessThanOrEqualTo(OTHER_CONNECTIONS);
  }

  /** Reads through the open connection, because a new one would be counted. */
  private long number(String section, String prefix) {
    return Pattern.compile(prefix + "(\\d+)")
        .matcher(admin.info(section))
        .results()
        .mapToLong(match -> Long.parseLong(match.group(1)))
        .sum();
  }
}
