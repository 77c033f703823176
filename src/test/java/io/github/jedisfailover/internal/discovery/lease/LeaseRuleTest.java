package io.github.jedisfailover.internal.discovery.lease;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.WritePromise;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class LeaseRuleTest {
  private static final NodeAddress MASTER = new NodeAddress("h", 1);
  private static final NodeAddress OTHER = new NodeAddress("h", 2);
  private static final int DOWN_AFTER = 1_000;
  private static final int QUORUM = 2;
  private static final int VOTERS = 3;

  /** Returns a voter status that is healthy except as the arguments specify. */
  private static VoterStatus status(String flags, String failover, long silence, long voted) {
    List<String> all = List.of(flags.split(","));
    return new VoterStatus(
        MASTER,
        all,
        failover,
        silence,
        DOWN_AFTER,
        5,
        voted,
        QUORUM,
        VOTERS,
        WritePromise.NONE,
        false,
        Set.of());
  }

  private static VoterStatus healthy() {
    return status("master", "", 0, 5);
  }

  private static VoterStatus names(NodeAddress master) {
    return new VoterStatus(
        master,
        List.of("master"),
        "",
        0,
        DOWN_AFTER,
        5,
        5,
        QUORUM,
        VOTERS,
        WritePromise.NONE,
        false,
        Set.of());
  }

  /** The reply arrives 10 ms after the query. */
  private static TimedVoterStatus heard(VoterStatus status, long askedAt) {
    return TimedVoterStatus.after(null, status, nanos(askedAt), nanos(askedAt + 10));
  }

  private static long nanos(long millis) {
    return TimeUnit.MILLISECONDS.toNanos(millis);
  }

  private static long until(long now, TimedVoterStatus... all) {
    long until = LeaseRule.until(MASTER, List.of(all), VOTERS, nanos(now));
    return until == LeaseRule.NEVER ? -1 : TimeUnit.NANOSECONDS.toMillis(until);
  }

  @Test
  void theLeaseStartsAtTheSecondNewestQueryOfThreeVoters() {
    assertThat(until(400, heard(healthy(), 100), heard(healthy(), 300), heard(healthy(), 200)))
        .isEqualTo(200 + DOWN_AFTER);
    assertThat(until(400, heard(healthy(), 100), heard(healthy(), 300)))
        .isEqualTo(100 + DOWN_AFTER);
    assertThat(until(400, heard(healthy(), 300)))
        .as("the other two could be a quorum")
        .isNegative();
  }

  @Test
  void theTimeThatAPingHasBeenUnansweredShortensTheLease() {
    assertThat(until(400, heard(healthy(), 300), heard(status("master", "", 700, 5), 300)))
        .isEqualTo(300 + DOWN_AFTER - 700);
    assertThat(until(400, heard(healthy(), 300), heard(status("master", "", 1_001, 5), 300)))
        .isNegative();
  }

  @Test
  void aVoterThatMarksTheMasterDownOrReportsAnotherMasterGrantsNoLease() {
    TimedVoterStatus good = heard(healthy(), 300);
    assertThat(until(400, good, heard(status("s_down,master", "", 0, 5), 300))).isNegative();
    assertThat(until(400, good, heard(status("master,o_down", "", 0, 5), 300))).isNegative();
    assertThat(until(400, good, heard(names(OTHER), 300))).isNegative();
  }

  @Test
  void aLeaderGrantsNoLeaseBeforeThePromotionAndAFullLeaseAfterIt() {
    TimedVoterStatus good = heard(healthy(), 300);
    for (String open : List.of("wait_start", "select_slave", "wait_promotion")) {
      assertThat(until(400, good, heard(status("master", open, 0, 6), 300))).as(open).isNegative();
    }
    // The flags describe the old master, but the address is that of the new master.
    VoterStatus promoted = status("s_down,o_down,master", "reconf_slaves", 5_000, 5);
    assertThat(until(400, good, heard(promoted, 300))).isEqualTo(300 + DOWN_AFTER);
  }

  @Test
  void aNewerVoteBlocksTheGrantUntilAllVotersReportNoFailoverOrTheVoteExpires() {
    VoterStatus voted = status("master", "", 0, 6);
    TimedVoterStatus first = heard(voted, 300);
    TimedVoterStatus a = heard(healthy(), 320);
    TimedVoterStatus b = heard(healthy(), 320);
    assertThat(until(400, first, a)).isNegative();
    TimedVoterStatus again = TimedVoterStatus.after(first, voted, nanos(500), nanos(510));
    assertThat(until(600, again, a)).as("the third may lead").isNegative();
    assertThat(until(600, again, a, b)).isEqualTo(320 + DOWN_AFTER);
    TimedVoterStatus leads = heard(status("master", "wait_start", 0, 6), 320);
    assertThat(until(600, again, a, leads)).isNegative();
    assertThat(
            until(
                20_000,
                TimedVoterStatus.after(first, voted, nanos(19_900), nanos(19_910)),
                heard(healthy(), 19_900)))
        .as("no election takes so long")
        .isEqualTo(19_900 + DOWN_AFTER);
    VoterStatus next = status("master", "", 0, 7);
    assertThat(
            until(
                20_000,
                TimedVoterStatus.after(first, next, nanos(19_900), nanos(19_910)),
                heard(healthy(), 19_900)))
        .as("this is another one")
        .isNegative();
  }

  @Test
  void aNewerVoteStillBlocksTheGrantIfAVoterReportsAnotherMaster() {
    VoterStatus voted = status("master", "", 0, 6);
    TimedVoterStatus again =
        TimedVoterStatus.after(heard(voted, 300), voted, nanos(500), nanos(510));
    TimedVoterStatus promoted =
        heard(status("s_down,master", "reconf_slaves", 5_000, 6).withMaster(OTHER), 320);
    assertThat(until(600, again, heard(healthy(), 320), promoted)).isNegative();
    assertThat(until(600, again, heard(healthy(), 320), heard(names(OTHER), 320))).isNegative();
  }

  /** With a quorum of one, the lease needs all three voters. */
  @Test
  void aStatusQueriedBeforeAVoteWasSeenDoesNotRuleOutAFailover() {
    VoterStatus healthy =
        new VoterStatus(
            MASTER,
            List.of("master"),
            "",
            0,
            DOWN_AFTER,
            5,
            5,
            1,
            VOTERS,
            WritePromise.NONE,
            false,
            Set.of());
    VoterStatus voted =
        new VoterStatus(
            MASTER,
            List.of("master"),
            "",
            0,
            DOWN_AFTER,
            5,
            6,
            1,
            VOTERS,
            WritePromise.NONE,
            false,
            Set.of());
    TimedVoterStatus again =
        TimedVoterStatus.after(heard(voted, 300), voted, nanos(500), nanos(510));
    assertThat(until(600, again, heard(healthy, 320), heard(healthy, 305))).isNegative();
    assertThat(until(600, again, heard(healthy, 320), heard(healthy, 315)))
        .isEqualTo(315 + DOWN_AFTER);
  }

  @Test
  void usesTheHighestReportedVoterCountAndTheLowestReportedQuorum() {
    VoterStatus five =
        new VoterStatus(
            MASTER,
            List.of("master"),
            "",
            0,
            DOWN_AFTER,
            5,
            5,
            3,
            5,
            WritePromise.NONE,
            false,
            Set.of());
    TimedVoterStatus one = heard(five, 100);
    assertThat(until(400, one, one)).isNegative();
    assertThat(until(400, one, one, one)).isEqualTo(100 + DOWN_AFTER);
    VoterStatus alone =
        new VoterStatus(
            MASTER,
            List.of("master"),
            "",
            0,
            DOWN_AFTER,
            5,
            5,
            1,
            5,
            WritePromise.NONE,
            false,
            Set.of());
    assertThat(until(400, one, one, one, heard(alone, 100))).isNegative();
  }
}
