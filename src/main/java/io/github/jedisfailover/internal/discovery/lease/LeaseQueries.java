package io.github.jedisfailover.internal.discovery.lease;

import io.github.jedisfailover.internal.base.connection.InstanceFields;
import io.github.jedisfailover.internal.base.connection.LastVote;
import io.github.jedisfailover.internal.base.connection.SentinelQueries;
import io.github.jedisfailover.internal.base.text.ReadinessFields;
import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.WritePromise;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.Connection;

/**
 * What a voter is asked for its word, in one turn of the network, and what its replies say. All of
 * it any Sentinel answers.
 */
@NullMarked
final class LeaseQueries {
  private LeaseQueries() {}

  /**
   * @param master whom the last vote was about
   * @return empty if it does not know the group, or refuses a question
   */
  static Optional<VoterStatus> ask(Connection connection, String masterName, NodeAddress master) {
    SentinelQueries.send(connection, masterName, "MASTER");
    LastVote.ask(connection, master);
    Optional<VoterStatus> word = word(connection.getMany(2));
    return word.filter(VoterStatus::hasPromoted).isPresent()
        ? word.flatMap(w -> current(connection, masterName).map(w::of))
        : word;
  }

  /** Until its failover has ended a leader describes the old master. */
  private static Optional<NodeAddress> current(Connection connection, String masterName) {
    return SentinelQueries.address(
        SentinelQueries.ask(connection, masterName, SentinelQueries.MASTER_ADDRESS));
  }

  static Optional<VoterStatus> word(List<Object> replies) {
    InstanceFields fields = new InstanceFields(replies.get(0));
    return LastVote.of(replies.get(1))
        .flatMap(vote -> fields.address().map(watched -> word(watched, fields, vote)));
  }

  private static VoterStatus word(NodeAddress watched, InstanceFields fields, LastVote vote) {
    return new VoterStatus(
        watched,
        fields.flags(),
        fields.get("failover-state", ""),
        silence(fields),
        number(fields, "down-after-milliseconds"),
        number(fields, "config-epoch"),
        votedEpoch(fields, vote),
        (int) number(fields, "quorum"),
        (int) number(fields, "num-other-sentinels") + 1,
        promise(fields),
        fields.get("copies-when-uncertain", "").equals("wait"));
  }

  private static long votedEpoch(InstanceFields fields, LastVote vote) {
    if (number(fields, ReadinessFields.STATE_MISSING) != 0) {
      return VoterStatus.VOTE_UNKNOWN;
    }
    return vote.isForSomebody() ? vote.epoch() : 0;
  }

  private static WritePromise promise(InstanceFields fields) {
    int copies = (int) number(fields, "copies");
    return copies == 0
        ? WritePromise.NONE
        : new WritePromise(copies, fields.get("copies-obstacle", ""));
  }

  /** A Sentinel without a connection counts from the last answer, not from the first PING after. */
  private static long silence(InstanceFields fields) {
    long unanswered = number(fields, "last-ping-sent");
    return fields.hasFlag("disconnected")
        ? Math.max(unanswered, number(fields, "last-ok-ping-reply"))
        : unanswered;
  }

  private static long number(InstanceFields fields, String name) {
    return Long.parseLong(fields.get(name, "0"));
  }
}
