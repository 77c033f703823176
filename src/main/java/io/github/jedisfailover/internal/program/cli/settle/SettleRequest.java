package io.github.jedisfailover.internal.program.cli.settle;

import io.github.jedisfailover.internal.base.connection.BriefTalks;
import io.github.jedisfailover.internal.base.connection.Connections;
import io.github.jedisfailover.internal.base.connection.LinkConfig;
import io.github.jedisfailover.internal.base.runtime.DaemonThreads;
import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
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

/** Tells one monitor what people have decided; the others hear it from that one. */
@NullMarked
final class SettleRequest {
  /** A monitor needs a moment to look at a node that it did not know. */
  private static final long PATIENCE_MILLIS = 20_000;

  private static final long PAUSE_MILLIS = 250;

  /** Longer than a monitor takes at most. */
  private static final int REPLY_MILLIS = 35_000;

  private final DeploymentAccess target;
  private final MonotonicClock clock = MonotonicClock.SYSTEM;

  SettleRequest(DeploymentAccess target) {
    this.target = target;
  }

  /**
   * @param monitors that watch the group
   * @throws ExitException if none does it
   */
  void give(List<NodeAddress> monitors, NodeAddress master) {
    List<String> reasons = new ArrayList<>();
    try (BriefTalks talks =
        new BriefTalks(
            new LinkConfig(
                target.monitorLogin(),
                "jedis-failover-cli",
                target.timeoutMillis(),
                REPLY_MILLIS))) {
      for (NodeAddress monitor : monitors) {
        String reason = ask(talks, monitor, master);
        if (reason.isEmpty()) {
          return;
        }
        reasons.add(monitor + ": " + reason);
      }
    }
    throw new ExitException(Exit.REFUSED, String.join("; ", reasons));
  }

  /** Why it is not done; empty if it is. */
  private String ask(BriefTalks talks, NodeAddress monitor, NodeAddress master) {
    long start = clock.millis();
    while (true) {
      try {
        return talks.ask(monitor, c -> order(c, master));
      } catch (JedisDataException e) {
        String refusal = String.valueOf(e.getMessage());
        boolean later = refusal.startsWith("INPROG") && clock.millis() - start < PATIENCE_MILLIS;
        if (!later || !DaemonThreads.pause(PAUSE_MILLIS)) {
          return refusal.matches("(?i)ERR unknown subcommand.*") ? older(master) : refusal;
        }
      } catch (JedisException e) {
        return Connections.reason(e);
      }
    }
  }

  private String order(Connection connection, NodeAddress master) {
    Connections.ask(
        connection,
        Command.SENTINEL,
        "SETTLE",
        target.group(),
        master.host(),
        Integer.toString(master.port()));
    return "";
  }

  private String older(NodeAddress master) {
    return "Redis Sentinels and older monitors do not support settle. On each of them,"
        + " run SENTINEL REMOVE "
        + target.group()
        + ", then SENTINEL MONITOR "
        + target.group()
        + " "
        + master.host()
        + " "
        + master.port()
        + " <quorum>";
  }
}
