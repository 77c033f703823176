package io.github.jedisfailover.internal.program.cli.settle;

import io.github.jedisfailover.internal.base.connection.BriefTalks;
import io.github.jedisfailover.internal.base.connection.Connections;
import io.github.jedisfailover.internal.base.connection.LinkConfig;
import io.github.jedisfailover.internal.base.runtime.DaemonThreads;
import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.base.text.ProtocolText;
import io.github.jedisfailover.internal.base.text.ServerError;
import io.github.jedisfailover.internal.program.cli.console.Exit;
import io.github.jedisfailover.internal.program.cli.console.ExitException;
import io.github.jedisfailover.internal.program.cli.deployment.DeploymentAccess;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.Connection;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisException;

/** Sends {@code SENTINEL SETTLE} to one monitor, which announces the new master to the others. */
@NullMarked
final class SettleRequest {
  /** How long INPROG is retried. A monitor needs time to check a node that it did not know. */
  private static final long RETRY_MILLIS = 20_000;

  private static final long PAUSE_MILLIS = 250;

  /** The read timeout, which exceeds the monitor's own time limit for the command. */
  private static final int REPLY_MILLIS = 35_000;

  private final DeploymentAccess target;
  private final MonotonicClock clock = MonotonicClock.SYSTEM;

  SettleRequest(DeploymentAccess target) {
    this.target = target;
  }

  /**
   * Tries the monitors in turn until one executes the command.
   *
   * @param monitors the monitors that watch the group
   * @throws ExitException if none executes it
   */
  void send(List<NodeAddress> monitors, NodeAddress master) {
    List<String> reasons = new ArrayList<>();
    try (BriefTalks connections =
        new BriefTalks(
            new LinkConfig(
                target.monitorLogin(),
                ProtocolText.COMMAND_LINE_NAME,
                target.timeoutMillis(),
                REPLY_MILLIS))) {
      for (NodeAddress monitor : monitors) {
        String reason = ask(connections, monitor, master);
        if (reason.isEmpty()) {
          return;
        }
        reasons.add(monitor + ": " + reason);
      }
    }
    throw new ExitException(Exit.REFUSED, String.join("; ", reasons));
  }

  /** Returns the reason for a failure; empty on success. */
  private String ask(BriefTalks connections, NodeAddress monitor, NodeAddress master) {
    long start = clock.millis();
    while (true) {
      try {
        return connections.ask(monitor, c -> settle(c, master));
      } catch (JedisDataException e) {
        String error = String.valueOf(e.getMessage());
        if (!awaitsRetry(error, start)) {
          return error.matches("(?i)" + ProtocolText.UNKNOWN_SUBCOMMAND + ".*")
              ? unsupported(master)
              : error;
        }
      } catch (JedisException e) {
        return Connections.reason(e);
      }
    }
  }

  /** Returns whether the command should be retried after this error, and pauses if so. */
  static boolean awaitsRetry(String error, long startMillis) {
    return ServerError.of(error) == ServerError.INPROG
        && MonotonicClock.SYSTEM.millis() - startMillis < RETRY_MILLIS
        && DaemonThreads.pause(PAUSE_MILLIS);
  }

  private String settle(Connection connection, NodeAddress master) {
    Connections.ask(
        connection,
        Command.SENTINEL,
        "SETTLE",
        target.group(),
        master.host(),
        Integer.toString(master.port()));
    return "";
  }

  private String unsupported(NodeAddress master) {
    return "Redis Sentinels and older monitors do not support settle. On each of them,"
        + " run SENTINEL REMOVE "
        + target.group()
        + ", then SENTINEL MONITOR "
        + target.group()
        + " "
        + master.host()
        + " "
        + master.port()
        + " <quorum>. This resets the group's options, such as auth-pass, and deletes the data that only other nodes have";
  }
}
