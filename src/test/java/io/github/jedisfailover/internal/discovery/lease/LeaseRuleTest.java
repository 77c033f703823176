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

  /** What a voter says; all is well unless it is said. */
  private static VoterStatus word(String flags, String failover, long silence, long voted) {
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

  private static VoterStatus well() {
    return word("master", "", 0, 5);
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

  /** Answered after 10 ms. */
  private static TimedVoterStatus heard(VoterStatus word, long askedAt) {
    return TimedVoterStatus.after(null, word, nanos(askedAt), nanos(askedAt + 10));
  }

  private static long nanos(long millis) {
    return TimeUnit.MILLISECONDS.toNanos(millis);
  }

  private static long until(long now, TimedVoterStatus... all) {
    long until = LeaseRule.until(MASTER, List.of(all), VOTERS, nanos(now));
    return until == LeaseRule.NEVER ? -1 : TimeUnit.NANOSECONDS.toMillis(until);
  }

  @Test
  void itCountsFromTheQuestionOfTheSecondNewestOfThree() {
    assertThat(until(400, heard(well(), 100), heard(well(), 300), heard(well(), 200)))
        .isEqualTo(200 + DOWN_AFTER);
    assertThat(until(400, heard(well(), 100), heard(well(), 300))).isEqualTo(100 + DOWN_AFTER);
    assertThat(until(400, heard(well(), 300))).as("the other two could be a quorum").isNegative();
  }

  @Test
  void whatTheVoterHasWaitedAlreadyIsTakenOff() {
    assertThat(until(400, heard(well(), 300), heard(word("master", "", 700, 5), 300)))
        .isEqualTo(300 + DOWN_AFTER - 700);
    assertThat(until(400, heard(well(), 300), heard(word("master", "", 1_001, 5), 300)))
        .isNegative();
  }

  @Test
  void whoCallsTheMasterDownOrNamesAnotherOneGrantsNothing() {
    TimedVoterStatus good = heard(well(), 300);
    assertThat(until(400, good, heard(word("s_down,master", "", 0, 5), 300))).isNegative();
    assertThat(until(400, good, heard(word("master,o_down", "", 0, 5), 300))).isNegative();
    assertThat(until(400, good, heard(names(OTHER), 300))).isNegative();
  }

  @Test
  void aLeaderGrantsNothingBeforeItHasPromotedAndAllOfItThen() {
    TimedVoterStatus good = heard(well(), 300);
    for (String open : List.of("wait_start", "select_slave", "wait_promotion")) {
      assertThat(until(400, good, heard(word("master", open, 0, 6), 300))).as(open).isNegative();
    }
    // the flags are those of the old master, the name is the new one's
    VoterStatus promoted = word("s_down,o_down,master", "reconf_slaves", 5_000, 5);
    assertThat(until(400, good, heard(promoted, 300))).isEqualTo(300 + DOWN_AFTER);
  }

  @Test
  void aVoteSinceTheMastersElectionCountsUntilEverybodyWasAskedAndNobodyLeads() {
    VoterStatus voted = word("master", "", 0, 6);
    TimedVoterStatus first = heard(voted, 300);
    TimedVoterStatus a = heard(well(), 320);
    TimedVoterStatus b = heard(well(), 320);
    assertThat(until(400, first, a)).isNegative();
    TimedVoterStatus again = TimedVoterStatus.after(first, voted, nanos(500), nanos(510));
    assertThat(until(600, again, a)).as("the third may lead").isNegative();
    assertThat(until(600, again, a, b)).isEqualTo(320 + DOWN_AFTER);
    TimedVoterStatus leads = heard(word("master", "wait_start", 0, 6), 320);
    assertThat(until(600, again, a, leads)).isNegative();
    assertThat(
            until(
                20_000,
                TimedVoterStatus.after(first, voted, nanos(19_900), nanos(19_910)),
                heard(well(), 19_900)))
        .as("no election takes so long")
        .isEqualTo(19_900 + DOWN_AFTER);
    VoterStatus next = word("master", "", 0, 7);
    assertThat(
            until(
                20_000,
                TimedVoterStatus.after(first, next, nanos(19_900), nanos(19_910)),
                heard(well(), 19_900)))
        .as("this is another one")
        .isNegative();
  }

  @Test
  void aFailoverThatHasMadeAnotherMasterIsNotOver() {
    VoterStatus voted = word("master", "", 0, 6);
    TimedVoterStatus again =
        TimedVoterStatus.after(heard(voted, 300), voted, nanos(500), nanos(510));
    TimedVoterStatus promoted =
        heard(word("s_down,master", "reconf_slaves", 5_000, 6).withMaster(OTHER), 320);
    assertThat(until(600, again, heard(well(), 320), promoted)).isNegative();
    assertThat(until(600, again, heard(well(), 320), heard(names(OTHER), 320))).isNegative();
  }

  /** With a quorum of one all three are needed. */
  @Test
  void whoWasAskedBeforeTheVoteWasHeardMayLeadSince() {
    VoterStatus well =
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
    assertThat(until(600, again, heard(well, 320), heard(well, 305))).isNegative();
    assertThat(until(600, again, heard(well, 320), heard(well, 315))).isEqualTo(315 + DOWN_AFTER);
  }

  @Test
  void theMostVotersAndTheLeastQuorumThatAnybodyNamesCount() {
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
