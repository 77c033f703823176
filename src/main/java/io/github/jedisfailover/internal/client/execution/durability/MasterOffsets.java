package io.github.jedisfailover.internal.client.execution.durability;

import io.github.jedisfailover.internal.base.text.NodeInfo;
import io.github.jedisfailover.internal.base.text.ReplicationLink;
import io.github.jedisfailover.internal.client.execution.failure.FailureClassifier;
import io.github.jedisfailover.internal.client.lag.Position;
import io.github.jedisfailover.internal.client.lag.Progress;
import io.github.jedisfailover.internal.client.pool.connection.NodeConnection;
import io.github.jedisfailover.internal.client.probe.ReplicationInfo;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.util.SafeEncoder;

/**
 * Queries the master's replication offset in the packet of each replicated write. After a failover,
 * the offsets show which writes the next master has. The replication ID is queried once per
 * connection, because {@code ROLE} costs the server half as much as {@code INFO}. Thread-safe.
 */
@NullMarked
final class MasterOffsets {
  private static final CommandArguments ROLE = new CommandArguments(Command.ROLE);

  /** Stands in for the replication ID if the user lacks the permission for {@code INFO}. */
  private static final String DENIED = "";

  private volatile @Nullable Position latest; // Null before the first reply.
  private volatile boolean roleDenied;

  /**
   * Sends {@code ROLE} or {@code INFO}, unless the server has denied {@code INFO} on this
   * connection.
   *
   * @return the command, for {@link #reply}; null if none was sent
   */
  @Nullable CommandArguments ask(NodeConnection connection) {
    if (DENIED.equals(connection.server().replicationId())) {
      return null;
    }
    // A master can get a new replication ID while its connections stay open.
    CommandArguments query =
        roleDenied || latest(connection) == null ? ReplicationInfo.QUESTION : ROLE;
    connection.ask(query);
    return query;
  }

  /** Reads the reply to the command that {@link #ask} has sent. */
  MasterReport answer(NodeConnection connection, @Nullable CommandArguments sent) {
    return answer(connection, sent, 0);
  }

  /** Queries the master in a round trip of its own. */
  MasterReport query(NodeConnection connection, int timeoutMillis) {
    return answer(connection, ask(connection), timeoutMillis);
  }

  private MasterReport answer(
      NodeConnection connection, @Nullable CommandArguments sent, int timeoutMillis) {
    if (sent == null) {
      return MasterReport.NONE;
    }
    Object reply = connection.questions().replyWithin(timeoutMillis);
    if (reply instanceof JedisDataException error) {
      if (!FailureClassifier.isRefusal(error.getMessage())) {
        denied(connection, sent);
      }
      return MasterReport.NONE;
    }
    if (sent != ROLE) {
      return ReplicationInfo.read(reply)
          .map(progress -> new MasterReport(position(connection, progress), links(progress, reply)))
          .orElse(MasterReport.NONE);
    }
    if (reply instanceof List<?> role && role.get(1) instanceof Long offset) {
      Position reported = new Position(connection.server().replicationId(), offset);
      advance(reported);
      return new MasterReport(reported, links((List<?>) role.get(2)));
    }
    return MasterReport.NONE;
  }

  private static List<ReplicationLink> links(List<?> entries) {
    List<ReplicationLink> links = new ArrayList<>(entries.size());
    for (Object entry : entries) {
      List<?> fields = (List<?>) entry;
      links.add(ReplicationLink.of(text(fields.get(0)), text(fields.get(1)), text(fields.get(2))));
    }
    return links;
  }

  private static String text(Object reply) {
    return reply instanceof byte[] bytes ? SafeEncoder.encode(bytes) : reply.toString();
  }

  private static List<ReplicationLink> links(Progress progress, Object info) {
    return progress.kind() == Progress.Kind.MASTER
        ? NodeInfo.parse(text(info)).onlineLinks()
        : List.of();
  }

  private void denied(NodeConnection connection, CommandArguments sent) {
    if (sent == ROLE) {
      roleDenied = true;
    } else {
      connection.server().replicationId(DENIED);
    }
  }

  /**
   * Queries a demoted master for the offset at which its own writes ended, which {@code ROLE} does
   * not report.
   */
  @Nullable Position askDemoted(NodeConnection connection) {
    if (DENIED.equals(connection.server().replicationId())) {
      return null;
    }
    connection.ask(ReplicationInfo.QUESTION);
    return answer(connection, ReplicationInfo.QUESTION).position();
  }

  private @Nullable Position position(NodeConnection connection, Progress progress) {
    if (progress.kind() == Progress.Kind.MASTER) {
      connection.server().replicationId(progress.position().history());
      advance(progress.position());
      return progress.position();
    }
    if (progress.kind() != Progress.Kind.IN_STEP) {
      return progress.position(); // It has received nothing from the next master yet.
    }
    // A full resynchronization has discarded its replication ID, and perhaps some of its writes.
    return progress.former().isEmpty()
        ? null
        : new Position(progress.former(), progress.formerUntil() - 1);
  }

  /** Records a position. A race may keep an earlier one, which is still a valid lower bound. */
  private void advance(Position reported) {
    Position known = latest;
    if (known == null
        || !known.history().equals(reported.history())
        || reported.offset() > known.offset()) {
      latest = reported;
    }
  }

  /**
   * Returns a position that precedes everything sent on this connection from now on, or null if
   * none is known for its server.
   */
  @Nullable Position latest(NodeConnection connection) {
    Position known = latest;
    boolean same = known != null && known.history().equals(connection.server().replicationId());
    return same ? known : null;
  }
}
