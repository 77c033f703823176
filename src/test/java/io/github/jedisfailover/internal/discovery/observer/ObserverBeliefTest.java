package io.github.jedisfailover.internal.discovery.observer;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.discovery.Opinions.Outlook;
import io.github.jedisfailover.internal.discovery.observer.ObserverBelief.Finding;
import io.github.jedisfailover.internal.discovery.observer.voter.VoterAnswer;
import io.github.jedisfailover.topology.MasterProcess;
import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.NodeRole;
import io.github.jedisfailover.topology.NodeView;
import io.github.jedisfailover.topology.TopologySnapshot;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class ObserverBeliefTest {
  private static final NodeAddress OLD = new NodeAddress("h", 1);
  private static final NodeAddress NEW = new NodeAddress("h", 2);
  private static final NodeAddress THIRD = new NodeAddress("h", 3);

  private final AtomicLong now = new AtomicLong();
  private final ObserverBelief holding =
      new ObserverBelief(
          3,
          new MonotonicClock() {
            @Override
            public long nanos() {
              return now.get();
            }

            @Override
            public Instant wallNow() {
              return Instant.EPOCH;
            }
          });

  private static VoterAnswer says(long epoch, NodeAddress master) {
    return new VoterAnswer(
        epoch, master, false, MasterProcess.ANY, List.of(), Outlook.GOOD, "", false);
  }

  private Finding find(VoterAnswer... answers) {
    return holding.weigh(List.of(answers)).orElseThrow();
  }

  private Optional<NodeAddress> offered(Finding found, boolean isMaster) {
    Optional<TopologySnapshot> offer = holding.conclude(found, isMaster);
    return offer.flatMap(TopologySnapshot::master).map(NodeView::address);
  }

  @Test
  void offersAMasterOnceItIsVerified() {
    Finding found = find(says(1, OLD), says(1, OLD));
    assertThat(offered(found, false)).isEmpty();
    assertThat(holding.isVerified()).isFalse();
    assertThat(offered(found, true)).contains(OLD);
    assertThat(holding.isVerified(OLD)).isTrue();
    assertThat(holding.conclude(find(says(1, OLD)), true)).as("nothing new").isEmpty();
  }

  @Test
  void aMasterThatHasSteppedDownIsStillThereForCallsUnderWay() {
    offered(find(says(1, OLD), says(1, OLD)), true);
    TopologySnapshot offer = holding.conclude(holding.current().orElseThrow(), false).orElseThrow();
    assertThat(offer.master()).isEmpty();
    assertThat(offer.nodes())
        .containsExactly(new NodeView(OLD, NodeRole.REPLICA, true, false, false));
  }

  @Test
  void whatWasWeighedBeforeASwitchIsNotConcludedAfterIt() {
    Finding first = find(says(1, OLD), says(1, OLD));
    offered(first, true);
    Finding stale = find(says(1, OLD), says(1, OLD));
    Finding news = holding.news(says(2, NEW)).orElseThrow();
    assertThat(offered(news, true)).contains(NEW);
    assertThat(holding.conclude(stale, true)).isEmpty();
    assertThat(holding.isVerified(NEW)).isTrue();
    assertThat(holding.configEpoch()).isEqualTo(2);
  }

  @Test
  void oneVoterThatLagsBehindNeverMovesItBack() {
    offered(find(says(2, NEW), says(2, NEW)), true);
    assertThat(holding.news(says(1, OLD))).isEmpty();
    assertThat(holding.weigh(List.of(says(1, OLD)))).isEmpty();
    assertThat(holding.agreesWith(says(1, OLD))).isFalse();
    assertThat(holding.agreesWith(says(2, NEW))).isTrue();
  }

  @Test
  void votersThatForgotAreFollowedOnlyToANodeThatAgreesAndTheVersionNeverFalls() {
    offered(find(says(9, OLD), says(9, OLD)), true);
    Finding forgotten = find(says(0, NEW), says(0, NEW));
    assertThat(holding.conclude(forgotten, false)).isEmpty();
    assertThat(holding.isVerified(OLD)).isTrue();
    TopologySnapshot offer = holding.conclude(forgotten, true).orElseThrow();
    assertThat(offer.version().configEpoch()).isEqualTo(9);
    assertThat(offer.master().orElseThrow().address()).isEqualTo(NEW);
    assertThat(holding.configEpoch()).as("the next failover counts from here").isZero();
  }

  /** The voters still name the old master, which may have come back. */
  @Test
  void aForeseenMasterStaysUntilTheVotersCouldHaveToldOfIt() {
    offered(find(says(1, OLD), says(1, OLD)), true);
    Finding foreseen = holding.current().orElseThrow().outcome(2, NEW);
    TopologySnapshot offer = holding.foresee(foreseen).orElseThrow();
    assertThat(offer.version().configEpoch()).isEqualTo(2);
    assertThat(offer.master().orElseThrow().address()).isEqualTo(NEW);
    assertThat(holding.weigh(List.of(says(1, OLD), says(1, OLD), says(1, OLD)))).isEmpty();

    assertThat(offered(find(says(2, NEW), says(1, OLD)), true))
        .as("it is told, and known")
        .isEmpty();
    assertThat(offered(holding.news(says(3, OLD)).orElseThrow(), true)).contains(OLD);

    now.addAndGet(Duration.ofSeconds(20).toNanos());
    assertThat(find(says(0, NEW), says(0, NEW)).master()).as("they have forgotten").isEqualTo(NEW);
  }

  @Test
  void whatIsForeseenTooLateCountsForNothing() {
    offered(find(says(1, OLD), says(1, OLD)), true);
    Finding foreseen = holding.current().orElseThrow().outcome(2, NEW);
    offered(holding.news(says(3, THIRD)).orElseThrow(), true);
    assertThat(holding.foresee(foreseen)).isEmpty();
    assertThat(holding.isVerified(THIRD)).isTrue();
    assertThat(holding.isForeseen()).isFalse();
  }
}
