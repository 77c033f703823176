package io.github.jedisfailover.internal.monitor.election.follower;

import io.github.jedisfailover.internal.base.text.LoginSource;
import io.github.jedisfailover.internal.base.text.NodeInfo;
import io.github.jedisfailover.internal.base.text.SentinelAsNode;
import io.github.jedisfailover.internal.base.text.ServerError;
import io.github.jedisfailover.internal.monitor.election.context.NodeChannel;
import io.github.jedisfailover.internal.monitor.election.register.ElectionChannels;
import io.github.jedisfailover.internal.monitor.election.register.NodeReport;
import io.github.jedisfailover.internal.monitor.election.register.Register;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Finds out whether a node lets a participant lead, without changing anything there. */
@NullMarked
final class PermissionCheck {
  /**
   * Redis checks a command's permission before its arguments, which are invalid or match nothing.
   */
  private static final List<List<String>> COMMANDS =
      List.of(
          List.of("PING"),
          List.of("CLIENT", "SETNAME", "jedis-failover-reader"),
          List.of("CLIENT", "ID"),
          List.of("CLIENT", "LIST", "ID", Long.toString(Long.MAX_VALUE)),
          List.of("CLIENT", "KILL", "ID", Long.toString(Long.MAX_VALUE)),
          List.of("CONFIG", "SET", "jedis-failover-permission-check", "?"),
          List.of("SLAVEOF", "?", "?"));

  private PermissionCheck() {}

  /** A master is not asked to publish, because it may have paused its writes. */
  static List<List<String>> commands(NodeReport node) {
    List<List<String>> commands = new ArrayList<>(COMMANDS);
    if (!node.info().master()) {
      commands.add(List.of("PUBLISH", ElectionChannels.HEARTBEAT, ""));
    }
    return commands;
  }

  /** Whether the commands begin with {@code INFO}, and a Sentinel or a monitor has answered it. */
  static boolean showsSentinel(List<List<String>> commands, List<Object> replies) {
    return commands.get(0).equals(NodeReport.INFO)
        && replies.get(0) instanceof String info
        && NodeInfo.parse(info).sentinel();
  }

  /** Describes the first reply that rules the node out, and the fix; empty if there is none. */
  static String problem(List<List<String>> commands, List<Object> replies, LoginSource login) {
    if (showsSentinel(commands, replies)) {
      return SentinelAsNode.PROBLEM;
    }
    for (int i = 0; i < commands.size(); i++) {
      String problem =
          problem(commands.get(i).get(0), NodeChannel.error(replies.subList(i, i + 1)), login);
      if (!problem.isEmpty()) {
        return problem;
      }
      if (commands.get(i).equals(NodeReport.READ) && replies.get(i).equals(List.of())) {
        return "has no setting '%s', in which node election stores its state. Use 'monitors' or 'sentinels' with this server"
            .formatted(Register.SETTING);
      }
    }
    return "";
  }

  static String problem(String command, String error, LoginSource login) {
    return switch (ServerError.of(error)) {
      case NOPERM ->
          "denies %s to the monitor's user (%s). If this client need not lead, set 'mayLead' to false. Otherwise, if that is the application's user, which should not administer Redis, set 'monitorUser' and 'monitorPassword' to a separate user. For the monitor's user, %s"
              .formatted(command, error, advice(error));
      case NOAUTH, WRONGPASS -> login.rejection(error);
      case UNKNOWN_COMMAND ->
          "SLAVEOF".equals(command)
              ? "" // The core also tries REPLICAOF, and reports a node that knows neither.
              : "has renamed or disabled %s, which node election needs. Enable the command, set 'renameCommand', or use 'monitors' or 'sentinels'"
                  .formatted(command);
      default -> "";
    };
  }

  /** Only a denied channel shows that the user lacks {@code allchannels}. */
  private static String advice(String error) {
    return error.matches(".* to access .*channel.*")
        ? "run ACL SETUSER <user> %s on every node".formatted(ElectionChannels.ACL_RULES)
        : "run ACL SETUSER <user> %s on every node. Unless it has all channels (&*), append %s"
            .formatted(ElectionChannels.ACL_COMMANDS, ElectionChannels.ACL_CHANNELS);
  }
}
