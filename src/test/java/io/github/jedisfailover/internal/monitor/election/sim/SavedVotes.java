package io.github.jedisfailover.internal.monitor.election.sim;

import io.github.jedisfailover.internal.monitor.election.register.ElectionRecord;
import io.github.jedisfailover.internal.monitor.election.register.Register;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Watches the votes of restarted nodes, and detects the documented limit of such elections: a
 * voter's file lacks a decisive commit, because its rewrite has failed or its disk was restored. A
 * commit that the leader has not tried to save is no excuse.
 */
final class SavedVotes {
  /** The nodes save a term only when it enters another block of this size. */
  private static final long TERM_BLOCK = 1_000;

  private final ElectionWorld world;
  private final Map<Ballot, List<Vote>> votes = new HashMap<>();

  private record Ballot(SimClient candidate, long term) {}

  private record Vote(SimNode node, boolean valid, Register forgotten, ElectionRecord held) {}

  SavedVotes(ElectionWorld world) {
    this.world = world;
  }

  /** The part of a record that must survive the restart of a majority. */
  static List<Object> decisions(ElectionRecord r) {
    return List.of(
        r.master(), r.masterRunId(), r.group().configEpoch(), r.members(), r.copies(), r.paused());
  }

  void promised(SimClient candidate, long term, SimNode node) {
    ElectionRecord held = Register.parse(node.setting).record();
    votes(candidate, term).add(new Vote(node, node.hasValidRegister(), node.file.forgotten, held));
  }

  private List<Vote> votes(SimClient candidate, long term) {
    return votes.computeIfAbsent(new Ballot(candidate, term), any -> new ArrayList<>());
  }

  /** Whether a restarted node has voted for this term. */
  boolean usesFiles(SimClient leader, ElectionRecord record) {
    return votes(leader, record.term()).stream().anyMatch(vote -> !vote.valid());
  }

  boolean lacksMember(SimClient leader, ElectionRecord record) {
    return votes(leader, record.term()).stream().map(Vote::node).distinct().count()
        < record.members().size();
  }

  /**
   * Counts the limit if the term begins without something decisive that a voter has forgotten.
   *
   * @param missesCommit whether it contradicts a decisive commit
   */
  void begun(
      SimClient leader, ElectionRecord first, ElectionRecord decisive, boolean missesCommit) {
    for (Vote vote : votes(leader, first.term())) {
      Register lost = vote.forgotten();
      if (lost != null
          && lost.record() != null
          && world.keepsCommits()
          && (first.term() / TERM_BLOCK <= lost.promised() / TERM_BLOCK && first.term() > TERM_BLOCK
              || missesCommit && ElectionRecord.AGE.compare(lost.record(), decisive) >= 0)) {
        world.log("the file of %s has hidden a decisive commit", vote.node());
        world.count(Tally.OUTDATED_FILES, 1);
      }
    }
    if (missesCommit
        && world.keepsCommits()
        && onlyOriginalsHave(decisive, votes(leader, first.term()))) {
      world.log("the snapshot of an abandoned node has hidden a decisive commit");
      world.count(Tally.OUTDATED_FILES, 1);
    }
  }

  /** Whether no voter had the commit, but one had replaced a node that has saved it. */
  private boolean onlyOriginalsHave(ElectionRecord commit, List<Vote> cast) {
    Predicate<ElectionRecord> includes =
        r -> r != null && ElectionRecord.AGE.compare(r, commit) >= 0;
    return cast.stream().map(Vote::held).noneMatch(includes)
        && cast.stream()
            .anyMatch(vote -> world.abandoned.savedAfterSnapshot(vote.node(), includes));
  }
}
