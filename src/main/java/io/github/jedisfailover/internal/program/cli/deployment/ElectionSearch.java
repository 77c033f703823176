package io.github.jedisfailover.internal.program.cli.deployment;

import io.github.jedisfailover.internal.monitor.election.register.NodeReport;
import io.github.jedisfailover.internal.program.cli.deployment.ElectionQuestions.Answer;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Follows election records to the nodes that they name, which may have a newer record. */
@NullMarked
final class ElectionSearch {
  private static final int ROUNDS = 3;

  private final HostLookup lookup;
  private final Function<List<NodeAddress>, List<Answer>> query;
  private final Set<NodeAddress> queried = new HashSet<>();
  private final List<Answer> answers = new ArrayList<>();

  /**
   * @param query returns the answers of the reachable nodes, and is given each address once
   */
  ElectionSearch(HostLookup lookup, Function<List<NodeAddress>, List<Answer>> query) {
    this.lookup = lookup;
    this.query = query;
  }

  /**
   * @param forced the node that {@code settle} was given
   * @param discovered the nodes that were given, or found through monitors and replication links
   */
  ElectionSurvey from(
      DeploymentAccess named, @Nullable NodeAddress forced, Set<NodeAddress> discovered) {
    DeploymentAccess target = forced == null ? named : named.with(forced);
    ElectionSurvey survey = new ElectionSurvey(target, answers(discovered), RecordedNodes.NONE);
    for (int i = 0; i < ROUNDS && survey.record().isPresent(); i++) {
      RecordedNodes located =
          new RecordedNodes(survey.record().get(), named, forced, lookup, this::reports);
      survey = new ElectionSurvey(target, answers(located.select(discovered)), located);
    }
    return survey;
  }

  /** Queries these nodes too, and returns all reports so far. */
  private List<NodeReport> reports(Set<NodeAddress> more) {
    answers(more);
    return answers.stream().flatMap(answer -> answer.report().stream()).toList();
  }

  private List<Answer> answers(Set<NodeAddress> nodes) {
    answers.addAll(query.apply(nodes.stream().filter(node -> !queried.contains(node)).toList()));
    queried.addAll(nodes);
    return answers.stream().filter(answer -> nodes.contains(answer.node())).toList();
  }
}
