package io.github.jedisfailover.internal.base.jedis;

import java.net.Socket;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Connection;
import redis.clients.jedis.DefaultJedisSocketFactory;
import redis.clients.jedis.HostAndPort;

/**
 * Shows Java agents the commands of Jedis' pipelines and transactions while they are queued, as
 * plain Jedis does. OpenTelemetry's agent collects them then for one span, and traces nothing
 * during {@code exec()}. It must only be used if {@link JavaAgents#PRESENT} is true. Not
 * thread-safe.
 */
@NullMarked
public final class QueuedSpans {
  private @Nullable HostAndPort address;
  private @Nullable Discarding shown;

  /**
   * @param master the address that agents report; the last one applies while there is no master
   */
  void show(CommandArguments command, @Nullable HostAndPort master) {
    if (master != null && !master.equals(address)) {
      address = master;
      shown = new Discarding(master);
      ConnectionFields.discardCommands(shown, new Socket());
    }
    if (shown != null) {
      shown.sendCommand(command);
    }
  }

  /** Shows commands that were multiplexed, unless agents have seen them while they were queued. */
  public static void showSent(List<CommandArguments> commands, HostAndPort node) {
    QueuedSpans spans = new QueuedSpans();
    for (CommandArguments command : commands) {
      if (!AgentSpan.covers(command)) {
        spans.show(command, node);
      }
    }
  }

  private static final class Discarding extends Connection {
    Discarding(HostAndPort address) {
      super(new DefaultJedisSocketFactory(address));
    }

    @Override
    public void connect() {}
  }
}
