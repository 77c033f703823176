package io.github.jedisfailover.internal.discovery.lease;

import io.github.jedisfailover.internal.base.connection.InstanceFields;
import io.github.jedisfailover.internal.base.connection.LastVote;
import io.github.jedisfailover.internal.base.connection.SentinelQueries;
import io.github.jedisfailover.internal.base.text.ReadinessFields;
import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.WritePromise;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.Connection;

/**
 * Queries a monitor for its {@link VoterStatus}, normally in one round trip. Every Redis Sentinel
 * supports these queries.
 */
@NullMarked
final class LeaseQueries {
  private LeaseQueries() {}

  /**
   * @param master the master for whose failover the last vote is queried
   * @return empty if the monitor does not know the group or rejects a query
   */
  static Optional<VoterStatus> ask(Connection connection, String masterName, NodeAddress master) {
    SentinelQueries.send(connection, masterName, "MASTER");
    LastVote.send(connection, master);
    Optional<VoterStatus> status = status(connection.getMany(2));
    return status.filter(VoterStatus::hasPromoted).isPresent()
        ? status.flatMap(old -> currentMaster(connection, masterName).map(old::withMaster))
        : status;
  }

  /** The promoted master. Until its failover has ended, a leader describes the old master. */
  private static Optional<NodeAddress> currentMaster(Connection connection, String masterName) {
    return SentinelQueries.address(
        SentinelQueries.ask(connection, masterName, SentinelQueries.MASTER_ADDRESS));
  }

  static Optional<VoterStatus> status(List<Object> replies) {
    InstanceFields fields = new InstanceFields(replies.get(0));
    return LastVote.of(replies.get(1))
        .flatMap(vote -> fields.address().map(watched -> status(watched, fields, vote)));
  }

  private static VoterStatus status(NodeAddress watched, InstanceFields fields, LastVote vote) {
    return new VoterStatus(
        watched,
        fields.flags(),
        fields.get("failover-state", ""),
        unansweredMillis(fields),
        number(fields, "down-after-milliseconds"),
        number(fields, "config-epoch"),
        votedEpoch(fields, vote),
        (int) number(fields, "quorum"),
        (int) number(fields, "num-other-sentinels") + 1,
        promise(fields),
        number(fields, "copies-on-request") != 0,
        uncounted(fields));
  }

  private static Set<NodeAddress> uncounted(InstanceFields fields) {
    return Stream.of(fields.get("copies-uncounted", "").split(","))
        .filter(address -> !address.isEmpty())
        .map(NodeAddress::parse)
        .collect(Collectors.toUnmodifiableSet());
  }

  private static long votedEpoch(InstanceFields fields, LastVote vote) {
    if (number(fields, ReadinessFields.STATE_MISSING) != 0) {
      return VoterStatus.VOTE_UNKNOWN;
    }
    return vote.hasLeader() ? vote.epoch() : 0;
  }

  private static WritePromise promise(InstanceFields fields) {
    int copies = (int) number(fields, "copies");
    return copies == 0
        ? WritePromise.NONE
        : new WritePromise(copies, fields.get("copies-obstacle", ""));
  }

  /** Without a link to the master, a Sentinel measures from the last reply and not from a PING. */
  private static long unansweredMillis(InstanceFields fields) {
    long unanswered = number(fields, "last-ping-sent");
    return fields.hasFlag("disconnected")
        ? Math.max(unanswered, number(fields, "last-ok-ping-reply"))
        : unanswered;
  }

  private static long number(InstanceFields fields, String name) {
    return Long.parseLong(fields.get(name, "0"));
  }
}
