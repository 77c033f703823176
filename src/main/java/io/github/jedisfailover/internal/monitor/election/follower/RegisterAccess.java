package io.github.jedisfailover.internal.monitor.election.follower;

import io.github.jedisfailover.internal.base.text.LoginSource;
import io.github.jedisfailover.internal.monitor.core.settings.MasterSettings;
import io.github.jedisfailover.internal.monitor.election.context.NodeChannel;
import io.github.jedisfailover.internal.monitor.election.context.Routes;
import io.github.jedisfailover.internal.monitor.election.register.ElectionChannels;
import io.github.jedisfailover.internal.monitor.election.register.ElectionRecord;
import io.github.jedisfailover.internal.monitor.election.register.Heartbeat;
import io.github.jedisfailover.internal.monitor.election.register.LeaderConnection;
import io.github.jedisfailover.internal.monitor.election.register.NodeReport;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The access of a client that may lead. It reads the registers and the lists of connections. */
@NullMarked
public final class RegisterAccess extends NodeAccess {
  private static final List<List<String>> QUESTIONS =
      List.of(
          NodeReport.INFO,
          NodeReport.READ,
          ElectionChannels.COUNT_SUBSCRIBERS,
          NodeReport.CLIENT_ID);

  private final SettingsWarning settingsWarning;

  public RegisterAccess(MasterSettings settings) {
    settingsWarning = new SettingsWarning(settings);
  }

  @Override
  public void identify(NodeChannel channel, Consumer<Optional<NodeReport>> result) {
    channel.send(
        List.of(NodeReport.INFO, NodeReport.READ, NodeReport.CLIENT_ID),
        replies ->
            channel.send(
                List.of(List.of("CLIENT", "LIST", "ID", replies.get(2).toString())),
                clients ->
                    result.accept(
                        NodeReport.of(channel.route(), replies.get(0), replies.get(1))
                            .map(node -> node.withLocal(clients.get(0), replies.get(2))))));
  }

  @Override
  void ask(Survey survey, Readers.Reader reader) {
    send(survey, reader, QUESTIONS, replies -> read(survey, reader, replies));
  }

  private static void send(
      Survey survey,
      Readers.Reader reader,
      List<List<String>> commands,
      Consumer<List<Object>> next) {
    survey.send(
        reader,
        commands,
        replies -> {
          survey.noteProblem(
              reader.channel.node(), PermissionCheck.problem(commands, replies, survey.login()));
          next.accept(replies);
        });
  }

  private static void read(Survey survey, Readers.Reader reader, List<Object> replies) {
    NodeAddress node = reader.channel.node();
    NodeReport report = NodeReport.of(node, replies.get(0), replies.get(1)).orElse(null);
    if (report == null) {
      survey.failed(node, NodeChannel.error(replies));
      return;
    }
    if (ElectionChannels.showsManager(replies.get(2))) {
      survey.noteManager(node);
    }
    survey.includeRelated(report);
    List<List<String>> commands = new ArrayList<>();
    commands.add(
        List.of("CLIENT", "LIST", "ID", Long.toString(Math.max(1, report.register().clientId()))));
    commands.add(
        List.of("CLIENT", "LIST", "ID", replies.get(3) instanceof Long id ? id.toString() : "1"));
    commands.addAll(survey.checksPermissions() ? PermissionCheck.commands(report) : List.of());
    send(
        survey,
        reader,
        commands,
        more -> {
          if (more.get(0) instanceof String clients
              && LeaderConnection.activeIn(clients).isPresent()) {
            survey.noteLeader(node);
          }
          survey.answered(report.withLocal(more.get(1), replies.get(3)));
        });
  }

  @Override
  boolean hasMajority(Survey survey) {
    return survey.registers().proven().isPresent();
  }

  @Override
  List<NodeAddress> presumedReplicas(List<NodeAddress> seeds) {
    return List.of();
  }

  /** Only the registers show which group the nodes belong to. */
  @Override
  boolean introducesGroup(
      ElectionRecord record, @Nullable ElectionRecord known, boolean led, Routes routes) {
    return false;
  }

  @Override
  boolean reliesOnRecordWithoutLeader() {
    return true;
  }

  @Override
  Optional<String> settingsWarning(Heartbeat heartbeat, long now) {
    return settingsWarning.check(heartbeat.settings(), now);
  }

  @Override
  String subscriptionProblem(String error, LoginSource login) {
    return PermissionCheck.problem("SUBSCRIBE or PSUBSCRIBE", error, login);
  }
}
