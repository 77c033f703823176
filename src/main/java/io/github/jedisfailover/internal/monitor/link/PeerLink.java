package io.github.jedisfailover.internal.monitor.link;

import io.github.jedisfailover.internal.base.connection.Connections;
import io.github.jedisfailover.internal.base.connection.InstanceFields;
import io.github.jedisfailover.internal.base.connection.LinkConfig;
import io.github.jedisfailover.internal.base.runtime.DaemonThreads;
import io.github.jedisfailover.internal.base.runtime.Log;
import io.github.jedisfailover.internal.base.text.ProtocolText;
import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import io.github.jedisfailover.internal.monitor.core.message.GroupRecord;
import io.github.jedisfailover.internal.monitor.core.message.RecordReply;
import io.github.jedisfailover.internal.monitor.core.message.SyncReplicaReport;
import io.github.jedisfailover.internal.monitor.core.message.Target;
import io.github.jedisfailover.internal.monitor.wire.Epochs;
import io.github.jedisfailover.internal.monitor.wire.RecordCodec;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import redis.clients.jedis.Connection;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.exceptions.JedisDataException;

/** The connection to another voter; one serves all master groups. */
public final class PeerLink implements CommandLink.Dialogue {
  private static final Log log = Log.of(PeerLink.class);

  private static final String NO_SUCH_MASTER = ProtocolText.NO_SUCH_MASTER_PREFIX;

  /** A monitor that does not watch a group cannot vote on it. */
  private static final RecordReply NOT_WATCHING =
      new RecordReply(RecordReply.UNKNOWN_EPOCH, GroupRecord.NONE, false);

  private final String owner;
  private final Target.Peer target;
  private final LinkAccess access;
  private final Consumer<CoreInput> core;

  private PeerLink(String owner, Target.Peer target, LinkAccess access, Consumer<CoreInput> core) {
    this.owner = owner;
    this.target = target;
    this.access = access;
    this.core = core;
  }

  public static Link open(
      DaemonThreads threads,
      String myId,
      Target.Peer target,
      LinkAccess access,
      LinkTiming timing,
      Consumer<CoreInput> core) {
    String name = LinkConfig.clientName(myId, "cmd");
    String owner = threads.owner();
    CommandLink link =
        new CommandLink(
            owner,
            target,
            access.socket(target.address(), name, timing),
            new PeerLink(owner, target, access, core),
            access,
            core,
            timing.retryMillis());
    threads.startSoon("link-" + target.address() + "-peer", link);
    return link;
  }

  @Override
  public void carryOut(Connection connection, CoreAction action) {
    if (action instanceof CoreAction.AskPeer ask) {
      askPeer(connection, ask);
    } else if (action instanceof CoreAction.AskMembers ask) {
      askMembers(connection, ask.masterName());
    } else if (action instanceof CoreAction.AskDoubts ask) {
      askDoubts(connection, ask.masterName());
    } else if (action instanceof CoreAction.AskEpoch) {
      askEpoch(connection);
    } else if (action instanceof CoreAction.AskCopies ask) {
      copies(connection, ask)
          .ifPresent(news -> core.accept(new CoreInput.CopiesTold(target, ask.masterName(), news)));
    } else if (action instanceof CoreAction.AskAttach ask) {
      boolean agreed = agrees(connection, ask);
      core.accept(
          new CoreInput.AttachAnswered(target, ask.masterName(), ask.epoch(), ask.node(), agreed));
    }
  }

  /**
   * Redis Sentinels and older versions do not know the question: they count none. Empty from one
   * that has just begun, and does not know the group yet.
   */
  private Optional<SyncReplicaReport> copies(Connection connection, CoreAction.AskCopies ask) {
    try {
      connection.sendCommand(
          access.command(Command.SENTINEL, ask.masterName()), "COPIES", ask.masterName());
      return Optional.of(CopiesReplyParser.parse(connection.getOne()));
    } catch (JedisDataException e) {
      log.debug(
          "[{}] Monitor {} rejected SENTINEL COPIES: {}", owner, target.address(), e.getMessage());
      return lacksGroup(e) ? Optional.empty() : Optional.of(SyncReplicaReport.NONE);
    }
  }

  private static boolean lacksGroup(JedisDataException e) {
    return String.valueOf(e.getMessage()).startsWith(NO_SUCH_MASTER);
  }

  private boolean agrees(Connection connection, CoreAction.AskAttach ask) {
    try {
      connection.sendCommand(
          access.command(Command.SENTINEL, ask.masterName()),
          "ATTACH",
          ask.masterName(),
          Long.toString(ask.epoch()),
          ask.node().host(),
          Integer.toString(ask.node().port()));
      return "OK".equals(Connections.text(connection.getOne()));
    } catch (JedisDataException e) {
      log.debug(
          "[{}] Monitor {} rejected a request about {}: {}",
          owner,
          target.address(),
          ask.node(),
          e.getMessage());
      return false;
    }
  }

  /** Redis Sentinels and older versions do not know the question: they have to say hello. */
  private void askEpoch(Connection connection) {
    try {
      connection.sendCommand(access.command(Command.SENTINEL, ""), "EPOCH");
      Epochs.epoch(String.valueOf(connection.getOne()))
          .ifPresent(epoch -> core.accept(new CoreInput.EpochTold(target, epoch)));
    } catch (JedisDataException e) {
      log.debug(
          "[{}] Monitor {} rejected SENTINEL EPOCH: {}", owner, target.address(), e.getMessage());
    }
  }

  /** Redis Sentinels and the first release do not know the command: they have no record. */
  private void askDoubts(Connection connection, String masterName) {
    RecordReply record;
    try {
      connection.sendCommand(access.command(Command.SENTINEL, masterName), "DOUBTS", masterName);
      List<?> words = connection.getOne() instanceof List<?> reply ? reply : List.of();
      record = RecordCodec.decode(words.stream().map(Connections::text).toList());
    } catch (JedisDataException e) {
      log.debug(
          "[{}] Monitor {} rejected SENTINEL DOUBTS: {}", owner, target.address(), e.getMessage());
      record = lacksGroup(e) ? NOT_WATCHING : RecordReply.NONE;
    }
    core.accept(new CoreInput.DoubtsTold(target, masterName, record));
  }

  /** Anything but integer, string, integer is ignored, as Sentinel does. */
  private void askPeer(Connection connection, CoreAction.AskPeer ask) {
    connection.sendCommand(
        access.command(Command.SENTINEL, ask.masterName()),
        "is-master-down-by-addr",
        ask.master().host(),
        Integer.toString(ask.master().port()),
        Long.toString(ask.epoch()),
        ask.candidate());
    boolean expected = connection.getOne() instanceof List<?> reply && fed(ask.masterName(), reply);
    if (!expected) {
      log.debug("[{}] Cannot parse the reply of monitor {}", owner, target.address());
    }
  }

  /** A voter that does not know the group says so by an error: it knows no members. */
  private void askMembers(Connection connection, String masterName) {
    List<NodeAddress> members = List.of();
    try {
      connection.sendCommand(access.command(Command.SENTINEL, masterName), "REPLICAS", masterName);
      members =
          InstanceFields.all(connection.getOne()).stream()
              .flatMap(instance -> instance.address().stream())
              .toList();
    } catch (JedisDataException e) {
      log.debug(
          "[{}] Monitor {} rejected a request about {}: {}",
          owner,
          target.address(),
          masterName,
          e.getMessage());
    }
    core.accept(new CoreInput.MembersTold(target, masterName, members));
  }

  private boolean fed(String masterName, List<?> reply) {
    boolean wellFormed =
        reply.size() == 3
            && reply.get(0) instanceof Long
            && reply.get(1) instanceof byte[]
            && reply.get(2) instanceof Long;
    if (wellFormed) {
      core.accept(
          new CoreInput.PeerAnswered(
              target,
              masterName,
              (Long) reply.get(0) == 1,
              Connections.text(reply.get(1)),
              (Long) reply.get(2)));
    }
    return wellFormed;
  }
}
