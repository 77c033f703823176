package io.github.jedisfailover.internal.discovery.observer;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.discovery.Opinions.Outlook;
import io.github.jedisfailover.internal.discovery.observer.ObserverBelief.Finding;
import io.github.jedisfailover.internal.discovery.observer.voter.VoterAnswer;
import io.github.jedisfailover.topology.MasterProcess;
import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.TopologySnapshot;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests how a non-voting client derives the usable master processes from the voters' replies. */
class UsableProcessTest {
  private static final MasterProcess OLD = MasterProcess.of("old");
  private static final MasterProcess NEW = MasterProcess.of("new");

  private final ObserverBelief belief = new ObserverBelief(3, MonotonicClock.SYSTEM);

  private static VoterAnswer says(MasterProcess process) {
    return new VoterAnswer(
        1, new NodeAddress("h", 1), false, process, List.of(), Outlook.GOOD, "", false);
  }

  private Optional<TopologySnapshot> ask(MasterProcess... said) {
    List<VoterAnswer> answers = Stream.of(said).map(UsableProcessTest::says).toList();
    return belief.conclude(belief.weigh(answers).orElseThrow(), true);
  }

  private MasterProcess usable(MasterProcess... said) {
    ask(said);
    return belief.process();
  }

  @Test
  void theFirstVoterThatAcceptsAProcessIsEnough() {
    assertThat(usable(OLD, OLD, OLD)).isEqualTo(OLD);
    assertThat(usable(OLD, NEW, MasterProcess.HELD))
        .isEqualTo(new MasterProcess(true, Set.of("old", "new")));
    assertThat(usable(NEW, NEW)).isEqualTo(NEW);
  }

  @Test
  void theMasterIsWithheldWhileMostVotersWithholdIt() {
    assertThat(usable(OLD, MasterProcess.HELD, MasterProcess.HELD)).isEqualTo(MasterProcess.HELD);
  }

  /** Sentinels and older monitors do not check the process. A minority cannot block clients. */
  @Test
  void anyProcessIsUsableIfMostVotersDoNotCheckIt() {
    assertThat(usable(MasterProcess.ANY, MasterProcess.ANY, MasterProcess.HELD))
        .isEqualTo(MasterProcess.ANY);
  }

  @Test
  void aProcessChangeAloneProducesANewSnapshot() {
    ask(OLD, OLD);
    assertThat(ask(OLD, OLD)).isEmpty();
    assertThat(ask(NEW, NEW)).isPresent();
  }

  @Test
  void anAnswerWithADifferentOrWithheldProcessCountsAsDisagreement() {
    ask(OLD, OLD);
    assertThat(belief.agreesWith(says(OLD))).isTrue();
    assertThat(belief.agreesWith(says(NEW))).isFalse();
    assertThat(belief.agreesWith(says(MasterProcess.HELD))).isFalse();
  }

  @Test
  void anyProcessIsUsableAfterAFindingWithoutVoters() {
    ask(OLD, OLD);
    Finding alone = belief.current().map(Finding::unjudged).orElseThrow();
    assertThat(belief.conclude(alone, true)).isPresent();
    assertThat(belief.process()).isEqualTo(MasterProcess.ANY);
  }
}
