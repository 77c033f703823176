package io.github.jedisfailover.internal.discovery.lease;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.WritePromise;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.exceptions.JedisDataException;

class LeaseQueriesTest {
  private static final List<Object> NO_VOTE = List.of(0L, "*", 0L);

  /** Returns a master entry in the format of Redis Sentinel 7.0, without the unused fields. */
  private static List<Object> master(String flags, String unanswered, String lastOk) {
    return new ArrayList<>(
        List.of(
            "name",
            "orders",
            "ip",
            "10.0.0.1",
            "port",
            "6379",
            "flags",
            flags,
            "last-ping-sent",
            unanswered,
            "last-ok-ping-reply",
            lastOk,
            "down-after-milliseconds",
            "3000",
            "config-epoch",
            "4",
            "num-other-sentinels",
            "2",
            "quorum",
            "2"));
  }

  private static Optional<VoterStatus> status(Object master, Object vote) {
    return LeaseQueries.status(List.of(master, vote));
  }

  @Test
  void parsesAVoterStatusFromSentinelReplies() {
    assertThat(status(master("master", "0", "431"), NO_VOTE))
        .contains(
            new VoterStatus(
                new NodeAddress("10.0.0.1", 6379),
                List.of("master"),
                "",
                0,
                3_000,
                4,
                0,
                2,
                3,
                WritePromise.NONE,
                false,
                Set.of()));
  }

  @Test
  void theUnansweredTimeOfADisconnectedMasterStartsAtItsLastReply() {
    assertThat(status(master("master,disconnected", "0", "431"), NO_VOTE).orElseThrow())
        .returns(431L, VoterStatus::unansweredMillis);
    assertThat(status(master("master", "20", "431"), NO_VOTE).orElseThrow())
        .returns(20L, VoterStatus::unansweredMillis);
  }

  @Test
  void anEpochWithoutALeaderDoesNotCountAsAVote() {
    assertThat(status(master("master", "0", "1"), List.of(0L, "ab".repeat(20), 5L)).orElseThrow())
        .matches(VoterStatus::hasVotedSince);
    assertThat(status(master("master", "0", "1"), List.of(0L, "*", 5L)).orElseThrow())
        .as("it has forgotten whom it voted for")
        .matches(w -> !w.hasVotedSince());
  }

  @Test
  void anErrorReplyToEitherQueryYieldsNoStatus() {
    JedisDataException no = new JedisDataException("NOPERM");
    assertThat(status(no, NO_VOTE)).isEmpty();
    assertThat(status(master("master", "0", "1"), no)).isEmpty();
  }

  @Test
  void aVoterWithoutStateGrantsNoLease() {
    var fields = master("master", "0", "431");
    assertThat(status(fields, NO_VOTE).orElseThrow().grantedMillis()).isPositive();

    fields.addAll(List.of("state-missing", "1"));
    assertThat(status(fields, NO_VOTE).orElseThrow().grantedMillis()).isZero();
  }
}
