package io.github.jedisfailover.internal.discovery.lease;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.NodeView;
import io.github.jedisfailover.topology.TopologySnapshot;
import io.github.jedisfailover.topology.WritePromise;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class VoterLeaseTest {
  private static final NodeAddress OLD = new NodeAddress("h", 1);
  private static final NodeAddress NEW = new NodeAddress("h", 2);

  private final Voter one = new Voter();
  private final Voter two = new Voter();
  private final Voter three = new Voter();
  private final VoterLease lease =
      new VoterLease("test", List.of(one, two, three), MonotonicClock.SYSTEM);

  /** This voter reports such a long {@code downAfter} that it is polled only once a minute. */
  private static final class Voter implements LeaseVoter {
    private final AtomicInteger questions = new AtomicInteger();
    private volatile NodeAddress names;

    @Override
    public Optional<VoterStatus> ask(NodeAddress master) {
      questions.incrementAndGet();
      return Optional.ofNullable(names)
          .map(
              m ->
                  new VoterStatus(
                      m,
                      List.of("master"),
                      "",
                      0,
                      240_000,
                      1,
                      1,
                      2,
                      3,
                      WritePromise.NONE,
                      false,
                      Set.of()));
    }

    @Override
    public void requestCopies() {}

    @Override
    public void release() {}

    @Override
    public void close() {}
  }

  private static TopologySnapshot snapshot(long epoch, NodeAddress master) {
    return new TopologySnapshot(
        new TopologySnapshot.Version(epoch, 1), List.of(NodeView.master(master)));
  }

  @AfterEach
  void close() {
    lease.close();
  }

  @Test
  void pollingStartsAtTheFirstLeaseCheck() {
    lease.before(s -> {}).accept(snapshot(1, OLD));
    assertThat(one.questions).hasValue(0);
    assertThat(lease.leftNanos()).isNotPositive().isNotEqualTo(Long.MIN_VALUE);
    one.names = OLD; // The voters answer only now, because the first check starts the polling.
    two.names = OLD;
    await().until(() -> lease.leftNanos() > 0);
    assertThat(one.questions).hasPositiveValue();
  }

  @Test
  void aMasterChangeRevokesTheLeaseBeforeDeliveryAndRenewsItAfterwards() {
    one.names = OLD;
    two.names = OLD;
    boolean[] leased = new boolean[1];
    Consumer<TopologySnapshot> sink = lease.before(s -> leased[0] = lease.leftNanos() > 0);
    sink.accept(snapshot(1, OLD));
    await().until(() -> lease.leftNanos() > 0);

    one.names = NEW;
    two.names = NEW;
    sink.accept(snapshot(2, NEW));
    assertThat(leased[0]).isFalse();
    await("though they were to be asked in a minute").until(() -> lease.leftNanos() > 0);
    sink.accept(snapshot(1, OLD));
    assertThat(lease.leftNanos()).as("old news").isPositive();
  }

  @Test
  void copiesIsKnownToBeUnsetOnlyWhileEveryVoterReportsIt() {
    one.names = OLD;
    two.names = OLD;
    Consumer<TopologySnapshot> sink = lease.before(s -> {});
    sink.accept(snapshot(1, OLD));
    await().until(() -> lease.leftNanos() > 0);
    assertThat(lease.promise()).isEqualTo(PromiseRule.INCOMPLETE);

    three.names = NEW;
    sink.accept(snapshot(2, NEW));
    await().until(() -> lease.promise().equals(WritePromise.NONE));

    three.names = null;
    sink.accept(snapshot(3, OLD));
    await().until(() -> lease.promise().equals(PromiseRule.INCOMPLETE));
  }

  @Test
  void closingRevokesTheLease() {
    one.names = OLD;
    two.names = OLD;
    lease.before(s -> {}).accept(snapshot(1, OLD));
    await().until(() -> lease.leftNanos() > 0);
    lease.close();
    assertThat(lease.leftNanos()).isNotPositive();
  }
}
