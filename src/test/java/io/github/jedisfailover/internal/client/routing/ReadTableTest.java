package io.github.jedisfailover.internal.client.routing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Protocol;

class ReadTableTest {
  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
      # cost, timeouts, the replica, whether the read waits
      QUICK,     0, full,                       false
      QUICK,     1, unresponsive occupied,      false
      VARIABLE,  0, full,                       true
      VARIABLE,  0, unresponsive occupied,      false
      VARIABLE,  1, unresponsive,               true
      VARIABLE,  1, gone,                       false
      BLOCKING,  1, unresponsive,               false
      EXPENSIVE, 0, unresponsive,               false
      EXPENSIVE, 0, unresponsive occupied,      true
      EXPENSIVE, 0, missed quiet,               false
      EXPENSIVE, 0, missed quiet occupied,      true
      EXPENSIVE, 0, missed,                     true
      EXPENSIVE, 0, gone unresponsive occupied, false
      """)
  void aReadWaitsForAReplicaOrUsesTheMaster(
      ReadCost cost, int timeouts, String state, boolean waits) {
    ReadTable.Replica replica =
        new ReadTable.Replica(
            state.contains("occupied"),
            state.contains("gone"),
            state.contains("unresponsive"),
            state.contains("missed"),
            state.contains("quiet") ? Long.MAX_VALUE : 0);
    assertThat(new ReadTable(cost, timeouts).waitsFor(replica)).isEqualTo(waits);
  }

  @ParameterizedTest
  @CsvSource({
    "QUICK, 5, true",
    "VARIABLE, 1, true",
    "VARIABLE, 2, false",
    "EXPENSIVE, 1, true",
    "EXPENSIVE, 2, false"
  })
  void onlyAQuickReadRunsMoreThanTwice(ReadCost cost, int timeouts, boolean retry) {
    assertThat(new ReadTable(cost, timeouts).allowsRetry()).isEqualTo(retry);
  }

  @ParameterizedTest
  @CsvSource({
    "EXPENSIVE, 0, 1, false",
    "EXPENSIVE, 1, 1, false",
    "EXPENSIVE, 2, 2, false",
    "EXPENSIVE, 3, 2, true",
    "EXPENSIVE, 0, 0, true",
    "VARIABLE, 1, 1, true",
    "QUICK, 1, 1, true"
  })
  void anExpensiveReadIsRetriedOnlyOnASpareReplica(
      ReadCost cost, int free, int needed, boolean retry) {
    assertThat(new ReadTable(cost, 1).leavesEnoughReplicas(free, needed)).isEqualTo(retry);
  }

  @ParameterizedTest
  @CsvSource({
    "MGET, 1000, true",
    "MGET, 1001, false",
    "ZCOUNT, 3, true",
    "SRANDMEMBER, 1, true",
    "SRANDMEMBER, 2, false",
    "HGETALL, 1, false",
    "SINTER, 2, false"
  })
  void onlyASmallReadOfConstantCostIsLeftEarly(
      Protocol.Command command, int arguments, boolean early) {
    CommandArguments read =
        new CommandArguments(command).addObjects(Collections.nCopies(arguments, "1"));
    assertThat(ReadTable.of(ReadCost.of(read)).limitsReply()).isEqualTo(early);
  }
}
