package io.github.jedisfailover.internal.client.routing.retry;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.client.routing.retry.NodeChoice.Action;
import io.github.jedisfailover.internal.client.routing.retry.NodeChoice.Candidate;
import io.github.jedisfailover.internal.client.routing.retry.NodeChoice.State;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeChoiceTest {
  /** A candidate is its state, with "master:" before it or "+awaited" after it. */
  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
      # candidates, a replica has denied the command, the chosen index or action
      '',                                             false, NONE_LEFT
      master:HEALTHY,                                 false, 0
      master:EXCLUDED,                                false, NONE_LEFT
      HEALTHY HEALTHY master:HEALTHY,                 false, 0
      EXCLUDED HEALTHY master:HEALTHY,                false, 1
      SUSPENDED UNHEALTHY master:HEALTHY,             false, 2
      UNHEALTHY SUSPENDED SUSPENDED master:EXCLUDED,  false, 1
      EXCLUDED UNHEALTHY UNHEALTHY master:EXCLUDED,   false, 1
      EXCLUDED+awaited master:HEALTHY,                false, WAIT_FOR_REPLICA
      EXCLUDED+awaited HEALTHY master:HEALTHY,        false, 1
      UNHEALTHY+awaited UNHEALTHY master:HEALTHY,     false, WAIT_FOR_REPLICA
      UNHEALTHY SUSPENDED+awaited master:HEALTHY,     false, 1
      master:HEALTHY EXCLUDED+awaited,                false, 0
      HEALTHY master:HEALTHY,                         true,  1
      EXCLUDED+awaited master:HEALTHY,                true,  1
      SUSPENDED master:EXCLUDED,                      true,  NONE_LEFT
      """)
  void aHealthyNodeComesFirstAndABusyReplicaSparesTheMaster(
      String nodes, boolean masterOnly, String expected) {
    NodeChoice choice = NodeChoice.among(new Nodes(nodes), masterOnly);

    assertThat(choice.action() == Action.TRY ? "" + choice.index() : choice.action().name())
        .isEqualTo(expected);
  }

  /** Each "last:" raises the tier, and "+able" marks a node that may still serve the call. */
  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
      last:HEALTHY,                                     0
      EXCLUDED master:EXCLUDED last:HEALTHY,            2
      UNHEALTHY master:UNHEALTHY last:HEALTHY,          2
      UNHEALTHY last:UNHEALTHY,                         0
      UNHEALTHY last:SUSPENDED,                         1
      SUSPENDED master:EXCLUDED last:HEALTHY,           0
      UNHEALTHY+able last:HEALTHY,                      0
      EXCLUDED+awaited master:HEALTHY last:HEALTHY,     WAIT_FOR_REPLICA
      EXCLUDED+able last:HEALTHY last:HEALTHY,          NONE_LEFT
      EXCLUDED+able last:HEALTHY master:HEALTHY,        2
      master:EXCLUDED+able last:HEALTHY,                NONE_LEFT
      master:EXCLUDED last:EXCLUDED+able last:HEALTHY,  2
      master:EXCLUDED last:EXCLUDED+able last:last:HEALTHY, NONE_LEFT
      master:EXCLUDED last:EXCLUDED last:last:HEALTHY,  2
      """)
  void aLaterTierServesOnlyIfNoEarlierCandidateCan(String nodes, String expected) {
    aHealthyNodeComesFirstAndABusyReplicaSparesTheMaster(nodes, false, expected);
  }

  @Test
  void onlyNodesThatCouldBeChosenAreInspected() {
    Nodes nodes = new Nodes("EXCLUDED+awaited master:HEALTHY HEALTHY HEALTHY");

    NodeChoice.among(nodes, false);

    assertThat(nodes.inspected).containsExactly(0, 2);
  }

  private static final class Nodes implements NodeChoice.Candidates {
    private final List<String> words;
    private final List<Integer> inspected = new ArrayList<>();

    Nodes(String text) {
      words = text.isEmpty() ? List.of() : List.of(text.split(" "));
    }

    @Override
    public int size() {
      return words.size();
    }

    @Override
    public boolean isReplica(int index) {
      return !words.get(index).startsWith("master:");
    }

    @Override
    public int tier(int index) {
      return words.get(index).split("last:").length - 1;
    }

    @Override
    public boolean mayStillServe(int index) {
      return words.get(index).endsWith("+able");
    }

    @Override
    public Candidate inspect(int index) {
      inspected.add(index);
      String word = words.get(index);
      return new Candidate(
          State.valueOf(word.replaceAll("master:|last:|\\+\\w+", "")), word.endsWith("+awaited"));
    }
  }
}
