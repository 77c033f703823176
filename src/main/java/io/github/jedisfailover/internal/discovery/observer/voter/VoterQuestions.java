package io.github.jedisfailover.internal.discovery.observer.voter;

import io.github.jedisfailover.internal.base.connection.Connections;
import io.github.jedisfailover.internal.base.connection.InstanceFields;
import io.github.jedisfailover.internal.base.connection.SentinelQueries;
import io.github.jedisfailover.internal.base.text.AvoidReason;
import io.github.jedisfailover.internal.base.text.ReadinessFields;
import io.github.jedisfailover.internal.discovery.Opinions;
import io.github.jedisfailover.topology.MasterProcess;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import redis.clients.jedis.Connection;
import redis.clients.jedis.exceptions.JedisDataException;

/**
 * What a voter is asked about a group, and what its replies say. Address and epoch are two
 * questions: a switch between them must not mix old and new. All go out at once, so that an answer
 * costs one turn of the network.
 */
final class VoterQuestions {
  /** How often to ask when a switch came between. */
  static final int ATTEMPTS = 3;

  private static final List<String> QUESTIONS =
      List.of(SentinelQueries.MASTER_ADDRESS, "MASTER", "REPLICAS", SentinelQueries.MASTER_ADDRESS);
  private static final List<String> OUT_OF_SERVICE =
      List.of("s_down", "disconnected", "master_reboot");

  /** Replies that are to be read after {@link #send}. */
  static final int REPLIES = QUESTIONS.size();

  private VoterQuestions() {}

  static void send(Connection connection, String masterName) {
    QUESTIONS.forEach(q -> SentinelQueries.send(connection, masterName, q));
  }

  /** Whether a switch came between the questions. */
  static boolean torn(List<Object> replies) {
    return !address(replies.get(0)).equals(address(replies.get(3)));
  }

  /** Empty if the voter does not know the group (yet). */
  static Optional<VoterAnswer> answer(List<Object> replies) {
    Optional<NodeAddress> current = address(replies.get(0));
    if (torn(replies) || !(replies.get(1) instanceof List<?> master)) {
      return Optional.empty(); // an error reply: no such master
    }
    return current.map(c -> answer(c, new InstanceFields(master), replies.get(2)));
  }

  /** Why there is no answer, in the voter's words: a wrong password, an unknown group. */
  static String refusal(List<Object> replies) {
    return replies.stream()
        .filter(JedisDataException.class::isInstance)
        .map(e -> Connections.reason((JedisDataException) e))
        .findFirst()
        .orElse("a failover is in progress");
  }

  private static VoterAnswer answer(NodeAddress current, InstanceFields master, Object replicas) {
    boolean sameNode = master.address().map(current::equals).orElse(false);
    boolean serves = !sameNode || OUT_OF_SERVICE.stream().noneMatch(master::hasFlag);
    return new VoterAnswer(
        Long.parseLong(master.get("config-epoch", "0")),
        current,
        // during a failover the flags still speak of the old master
        sameNode && master.hasFlag("s_down"),
        process(master.get("usable-runid", null)),
        withFormerMaster(replicas(current, serves, replicas), current, master),
        new Opinions.Outlook(
                ReadinessFields.split(master.get(ReadinessFields.OBSTACLES, "")),
                ReadinessFields.split(master.get(ReadinessFields.LIMITS, "")))
            .withSecondMasters(
                sameNode && serves ? secondMasters(master, replicas) : List.of(), current),
        master.get(ReadinessFields.VOTES_WITHHELD, ""),
        sameNode && master.get(AvoidReason.FIELD, "").equals(AvoidReason.DIVERGED_MASTER.word()));
  }

  /**
   * A leader lists the old master as a replica only once its failover has ended. If that node still
   * answers, as in a switchover, the calls that are in flight there must get their replies.
   */
  private static List<VoterAnswer.Replica> withFormerMaster(
      List<VoterAnswer.Replica> replicas, NodeAddress current, InstanceFields master) {
    master
        .address()
        .filter(old -> !old.equals(current) && OUT_OF_SERVICE.stream().noneMatch(master::hasFlag))
        .ifPresent(old -> replicas.add(new VoterAnswer.Replica(old, true, false, null)));
    return replicas;
  }

  /** Sentinel lists a second master among the replicas, and makes no remark about it. */
  private static List<NodeAddress> secondMasters(InstanceFields master, Object replicas) {
    if (master.hasFlag("failover_in_progress")) {
      return List.of();
    }
    return InstanceFields.all(replicas).stream()
        .filter(r -> r.get("role-reported", "").equals("master"))
        .filter(r -> !r.hasFlag("s_down") && !r.hasFlag("disconnected"))
        .filter(r -> !r.get("runid", "").equals(master.get("runid", null)))
        .flatMap(r -> r.address().stream())
        .toList();
  }

  /** Sentinels, and older voters, say nothing: they judge none. */
  private static MasterProcess process(String runId) {
    if (runId == null) {
      return MasterProcess.ANY;
    }
    return runId.isEmpty() ? MasterProcess.HELD : MasterProcess.of(runId);
  }

  /**
   * Unlike {@link SentinelQueries#address}, throws for an invalid address, which is then reported.
   */
  private static Optional<NodeAddress> address(Object reply) {
    if (reply instanceof List<?> pair && pair.size() == 2) {
      return Optional.of(
          new NodeAddress(
              Connections.text(pair.get(0)), Integer.parseInt(Connections.text(pair.get(1)))));
    }
    return Optional.empty();
  }

  private static List<VoterAnswer.Replica> replicas(
      NodeAddress current, boolean masterServes, Object reply) {
    List<VoterAnswer.Replica> replicas = new ArrayList<>();
    for (InstanceFields fields : InstanceFields.all(reply)) {
      fields
          .address()
          .filter(a -> !a.equals(current))
          .ifPresent(a -> replicas.add(replica(current, a, masterServes, fields)));
    }
    return replicas;
  }

  /**
   * A voter of ours says whether to read from it. A Sentinel does not: without a master that serves
   * a replica has no link, and what it copied until then is there to read.
   */
  private static VoterAnswer.Replica replica(
      NodeAddress current, NodeAddress address, boolean masterServes, InstanceFields fields) {
    boolean reachable = !fields.hasFlag("s_down") && !fields.hasFlag("disconnected");
    String serves = fields.get("serves-reads", null);
    if (serves != null) {
      return new VoterAnswer.Replica(
          address, reachable, serves.equals("1"), current, fields.get(AvoidReason.FIELD, ""));
    }
    boolean hadLink = !fields.get("master-link-down-time", "-1").startsWith("-");
    return new VoterAnswer.Replica(
        address,
        reachable,
        "ok".equals(fields.get("master-link-status", "")) || !masterServes && hadLink,
        fields.address("master-host", "master-port").orElse(null));
  }
}
