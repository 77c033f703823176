package io.github.jedisfailover.internal.base.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReadinessFieldsTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          CLIENTS_WAIT   | ''         | Clients wait because master a:1 is down               | Start it
          TOO_FEW_VOTERS | ''         | 1 of 3 monitors of g can vote: no failover possible   | Start them
          LEFT_OUT       | 10.0.0.1:1 | Node 10.0.0.1:1 is not made a replica because of data | Check it
          SECOND_MASTER  | [::1]:1    | Node [::1]:1 is a second master, and writes are lost  | Demote it
          UNMANAGED      | a:1        | Node a:1 is not managed, because it is foreign        | Wait. Retry
          OTHER          | ''         | Node a:1 rejects REPLICAOF                            | Allow it
          OTHER          | ''         | Node                                                  | ''
          OTHER          | ''         | ''                                                    | ''
          """)
  void recognizesThePhrasesOfReleasedVersions(
      Problem.Kind kind, String node, String text, String remedy) {
    assertThat(ReadinessFields.parse(remedy.isEmpty() ? text : text + ". " + remedy))
        .isEqualTo(new Problem(kind, node, text, remedy));
  }
}
