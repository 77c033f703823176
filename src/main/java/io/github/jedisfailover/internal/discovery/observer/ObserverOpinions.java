package io.github.jedisfailover.internal.discovery.observer;

import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.discovery.Opinions;
import io.github.jedisfailover.internal.discovery.observer.voter.VoterAnswer;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** What each voter told an observer last. Thread-safe. */
final class ObserverOpinions {
  private final List<NodeAddress> voters;
  private final MonotonicClock clock;
  private final Map<NodeAddress, Told> last = new ConcurrentHashMap<>();

  private record Told(VoterPolls.Word word, long atMillis) {}

  ObserverOpinions(List<NodeAddress> voters, MonotonicClock clock) {
    this.voters = voters.stream().sorted().toList();
    this.clock = clock;
  }

  void told(VoterPolls.Word word) {
    last.put(word.voter(), new Told(word, clock.millis()));
  }

  /**
   * @param believed the master in force
   */
  Opinions now(Optional<NodeAddress> believed) {
    List<Opinions.Voter> seen = new ArrayList<>();
    List<Opinions.Dissent> dissents = new ArrayList<>();
    for (NodeAddress voter : voters) {
      Told told = last.get(voter);
      seen.add(voter(voter, told));
      Optional<VoterAnswer> answer = told == null ? Optional.empty() : told.word().answer();
      answer
          .filter(a -> believed.filter(m -> !m.equals(a.master())).isPresent())
          .map(a -> "reports the master " + a.master() + ", epoch " + a.configEpoch())
          .ifPresent(says -> dissents.add(new Opinions.Dissent("monitor " + voter, says)));
    }
    return new Opinions(
        "remote monitors (this client is an observer)", 0, seen, dissents, outlook());
  }

  /** They find out the same, not all at the same time: the one that has found most counts. */
  private Opinions.Outlook outlook() {
    return last.values().stream()
        .flatMap(told -> told.word().answer().stream())
        .map(VoterAnswer::outlook)
        .max(
            Comparator.<Opinions.Outlook>comparingInt(o -> o.obstacles().size())
                .thenComparingInt(o -> o.limits().size()))
        .orElse(Opinions.Outlook.GOOD);
  }

  private Opinions.Voter voter(NodeAddress voter, Told told) {
    if (told == null) {
      return new Opinions.Voter(voter, false, true, true, "not queried yet");
    }
    boolean silent = told.word().silent();
    String what = silent ? "did not answer " : "answered ";
    String says = what + (clock.millis() - told.atMillis()) + " ms ago";
    if (told.word().answer().filter(VoterAnswer::masterDown).isPresent()) {
      says += ", reports the master as down";
    }
    if (!told.word().reason().isEmpty()) {
      says += ": " + told.word().reason();
    }
    String withheld = told.word().answer().map(VoterAnswer::votesWithheld).orElse("");
    if (!withheld.isEmpty()) {
      says += ": " + withheld;
    }
    Opinions.Claim names =
        told.word().answer().map(a -> new Opinions.Claim(a.master(), a.configEpoch())).orElse(null);
    return new Opinions.Voter(
        voter, false, !silent, names != null && withheld.isEmpty(), says, names);
  }
}
