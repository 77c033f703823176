package io.github.jedisfailover.internal.monitor.election.follower;

import io.github.jedisfailover.internal.base.text.LoginSource;
import io.github.jedisfailover.internal.base.text.ServerError;
import io.github.jedisfailover.internal.monitor.election.context.NodeChannel;
import io.github.jedisfailover.internal.monitor.election.context.Routes;
import io.github.jedisfailover.internal.monitor.election.register.ElectionChannels;
import io.github.jedisfailover.internal.monitor.election.register.ElectionRecord;
import io.github.jedisfailover.internal.monitor.election.register.Heartbeat;
import io.github.jedisfailover.internal.monitor.election.register.NodeReport;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The access of a client with {@code mayLead: false}. Its surveys read only {@code INFO}, so it
 * learns the record from heartbeats, and has nothing but the nodes' roles without a leader.
 */
@NullMarked
public final class InfoAccess extends NodeAccess {
  @Override
  public void identify(NodeChannel channel, Consumer<Optional<NodeReport>> result) {
    channel.send(
        List.of(NodeReport.INFO),
        replies -> result.accept(NodeReport.ofInfo(channel.route(), replies.get(0))));
  }

  @Override
  void ask(Survey survey, Readers.Reader reader) {
    survey.send(
        reader, List.of(NodeReport.INFO), replies -> read(survey, reader.channel.node(), replies));
  }

  private static void read(Survey survey, NodeAddress node, List<Object> replies) {
    String error = NodeChannel.error(replies);
    survey.noteProblem(node, problem("INFO", error, survey.login()));
    NodeReport.ofInfo(node, replies.get(0))
        .ifPresentOrElse(
            report -> {
              survey.includeRelated(report);
              survey.answered(report);
            },
            () -> survey.failed(node, error));
  }

  @Override
  boolean hasMajority(Survey survey) {
    return 2 * survey.seeds.stream().filter(survey::hasAnswered).count() > survey.seeds.size();
  }

  @Override
  List<NodeAddress> presumedReplicas(List<NodeAddress> seeds) {
    return seeds;
  }

  /** This client recognizes its group by the processes in the record. */
  @Override
  boolean introducesGroup(
      ElectionRecord record, @Nullable ElectionRecord known, boolean led, Routes routes) {
    boolean holds =
        known != null
            && (led || known.groupId().equals(record.groupId()) && routes.areMostlyIn(known));
    return !holds && routes.areMostlyIn(record);
  }

  /** Without a leader, this client cannot tell whether other monitors are at work. */
  @Override
  boolean reliesOnRecordWithoutLeader() {
    return false;
  }

  /** This client's failover settings never apply. */
  @Override
  Optional<String> settingsWarning(Heartbeat heartbeat, long now) {
    return Optional.empty();
  }

  @Override
  String subscriptionProblem(String error, LoginSource login) {
    return problem("PSUBSCRIBE", error, login);
  }

  /** Describes an error that rules the node out, and the fix; empty for any other reply. */
  private static String problem(String command, String error, LoginSource login) {
    if (ServerError.of(error) != ServerError.NOPERM) {
      return PermissionCheck.problem(command, error, login);
    }
    return "denies %s to this client's user (%s). Run ACL SETUSER <user> +info \"%s\" on every node. On Redis 6.2, grant +info +psubscribe and, unless the user has all channels (&*), &%s"
        .formatted(command, error, ElectionChannels.ACL_SELECTOR, ElectionChannels.HEARTBEAT);
  }
}
