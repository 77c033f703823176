package io.github.jedisfailover.internal.monitor.link;

import io.github.jedisfailover.internal.base.connection.Connections;
import io.github.jedisfailover.internal.base.runtime.Log;
import io.github.jedisfailover.internal.base.text.NodeInfo;
import io.github.jedisfailover.internal.monitor.auth.MasterauthCheck;
import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import io.github.jedisfailover.internal.monitor.core.message.InfoReport;
import io.github.jedisfailover.internal.monitor.core.message.RequiredCommand;
import io.github.jedisfailover.internal.monitor.core.message.Target;
import io.github.jedisfailover.internal.monitor.link.RoleChange.Order;
import io.github.jedisfailover.internal.monitor.wire.ErrorCountsReader;
import io.github.jedisfailover.internal.monitor.wire.InfoParser;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import redis.clients.jedis.Connection;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.commands.ProtocolCommand;
import redis.clients.jedis.exceptions.JedisDataException;

/** What is said to a Redis node. */
final class NodeDialogue implements CommandLink.Dialogue {
  private static final Log log = Log.of(NodeDialogue.class);

  private static final List<Order> AS_SENTINEL =
      Stream.of(RoleChange.KEPT, RoleChange.WITHOUT_CLIENTS).flatMap(List::stream).toList();

  private static final Consumer<RoleChange> NOTHING = change -> {};

  private final String owner;
  private final Target.Redis target;
  private final LinkAccess access;
  private final Consumer<CoreInput> core;

  private final Function<Command, ProtocolCommand> renamed;
  private final LateWrites lateWrites;
  private final CommandPermissionCheck trial;
  private final MasterauthCheck masterauth;
  private final ErrorCountsReader errors = new ErrorCountsReader();
  private final boolean savesPromotion;

  /** Each is told once, and not with each attempt. */
  private String refusedBefore = "";

  NodeDialogue(String owner, Target.Redis target, LinkAccess access, Consumer<CoreInput> core) {
    this(owner, target, access, core, true);
  }

  /**
   * @param savesPromotion whether a promotion includes {@code CONFIG REWRITE}
   */
  NodeDialogue(
      String owner,
      Target.Redis target,
      LinkAccess access,
      Consumer<CoreInput> core,
      boolean savesPromotion) {
    this.savesPromotion = savesPromotion;
    this.owner = owner;
    this.target = target;
    this.access = access;
    this.core = core;

    this.renamed = this::called;
    this.lateWrites = new LateWrites(renamed);
    this.trial = new CommandPermissionCheck(renamed);
    this.masterauth = new MasterauthCheck(owner, target, renamed);
  }

  @Override
  public void carryOut(Connection connection, CoreAction action) {
    if (action instanceof CoreAction.AskInfo question) {
      InfoReport info =
          errors.addTo(info(connection), sections -> statistics(connection, sections));
      core.accept(new CoreInput.InfoRead(target, info, question.number()));
    } else if (action instanceof CoreAction.KillScript order) {
      core.accept(new CoreInput.KillAnswered(target, access.kill(connection, order, 0)));
    } else if (action instanceof CoreAction.TryOrders) {
      masterauth.ask(connection, false).ifPresent(core);
      trial.ask(connection).ifPresent(this::wouldRefuse);
    } else if (action instanceof CoreAction.AskDefaultUser) {
      masterauth.ask(connection, true).ifPresent(core);
    } else if (action instanceof CoreAction.MakeMaster order) {
      lateWrites.endRefusal(connection);
      lead(connection, order.dismisses() ? RoleChange.WITHOUT_CLIENTS : List.of());
    } else if (action instanceof CoreAction.MakeReplicaOf order) {
      follow(connection, order.master(), kept(order.dismisses()), NOTHING);
    } else if (action instanceof CoreAction.Follow order) {
      follow(connection, order.master(), List.of(), NOTHING);
    } else if (action instanceof CoreAction.Detach) {
      detach(connection);
    } else if (action instanceof CoreAction.AskSavePoints) {
      core.accept(new CoreInput.SavePointsRead(target, hasSavePoints(connection)));
    } else if (action instanceof CoreAction.AskUpstream) {
      new ReplicationLinks(connection, called(Command.CLIENT))
          .master()
          .ifPresent(address -> core.accept(new CoreInput.UpstreamRead(target, address)));
    } else if (action instanceof CoreAction.DropReplica drop) {
      new ReplicationLinks(connection, called(Command.CLIENT)).closeReplica(drop.replica());
    } else if (action instanceof CoreAction.PauseWrites order) {
      pauseWrites(connection, order.millis());
    } else if (action instanceof CoreAction.ResumeWrites) {
      Connections.ask(connection, called(Command.CLIENT), "UNPAUSE");
    } else if (action instanceof CoreAction.StepDown order) {
      follow(connection, order.master(), RoleChange.KEPT, change -> endPause(change, connection));
    } else if (action instanceof CoreAction.DismissClients) {
      new RoleChange(renamed, connection).dismissClients();
      lateWrites.endRefusal(connection);
    } else if (action instanceof CoreAction.DropMasterLink) {
      Connections.ask(connection, called(Command.CLIENT), "KILL", "TYPE", "master");
    } else if (action instanceof CoreAction.TakeWrites) {
      lateWrites.endRefusal(connection);
    }
  }

  private static List<Order> kept(boolean dismisses) {
    return dismisses ? AS_SENTINEL : RoleChange.KEPT;
  }

  /**
   * Clients are waiting for a master: they hear of it before the server writes its file, after
   * which a restart does not bring the old role back.
   */
  private void lead(Connection connection, List<Order> rest) {
    if (changeRole(connection, "NO", "ONE", rest, NOTHING) && savesPromotion) {
      new RoleChange(renamed, connection).keep();
    }
  }

  @Override
  public boolean hasLastWords() {
    return lateWrites.areRefused();
  }

  @Override
  public void sayLastWords(Connection connection) {
    lateWrites.endRefusal(connection);
  }

  private ProtocolCommand called(Command command) {
    return access.command(command, target.master());
  }

  /** Servers before 6.2 know no WRITE and refuse: a pause of all commands would hold up our own. */
  private void pauseWrites(Connection connection, long millis) {
    try {
      Connections.ask(connection, called(Command.CLIENT), "PAUSE", Long.toString(millis), "WRITE");
      core.accept(new CoreInput.WritesPaused(target, ""));
    } catch (JedisDataException e) {
      core.accept(new CoreInput.WritesPaused(target, String.valueOf(e.getMessage())));
    }
    readInfo(connection);
  }

  /** The permission is optional: a node that rejects the command is assumed to have some. */
  private boolean hasSavePoints(Connection connection) {
    return !hasSetting(connection, "save", "");
  }

  /** Returns {@code false} if the node rejects the command. */
  private boolean hasSetting(Connection connection, String name, String value) {
    try {
      connection.sendCommand(called(Command.CONFIG), "GET", name);
      return connection.getOne() instanceof List<?> pair
          && pair.size() == 2
          && Connections.text(pair.get(1)).equals(value);
    } catch (JedisDataException e) {
      log.debug("[{}] {} rejects CONFIG GET {}: {}", owner, target.address(), name, e.getMessage());
      return false;
    }
  }

  /** The permission is optional: without statistics, no error counts as harmless. */
  private String statistics(Connection connection, String... sections) {
    try {
      return Connections.ask(connection, called(Command.INFO), sections);
    } catch (JedisDataException e) {
      log.debug("[{}] {} rejects INFO commandstats: {}", owner, target.address(), e.getMessage());
      return "";
    }
  }

  private void readInfo(Connection connection) {
    core.accept(new CoreInput.InfoRead(target, info(connection)));
  }

  private InfoReport info(Connection connection) {
    InfoReport info = InfoParser.parse(Connections.ask(connection, called(Command.INFO)));
    if (info.hidesDiskError()) {
      boolean stopsWrites =
          info.hasAppendError()
              || hasSetting(connection, "stop-writes-on-bgsave-error", "yes")
                  && hasSavePoints(connection);
      core.accept(new CoreInput.DiskErrorChecked(target, stopsWrites));
    }
    return info;
  }

  /** What it says after the order is all that it will ever have of its master. */
  private void detach(Connection connection) {
    String port = Integer.toString(CoreAction.Detach.NOBODY.port());
    RoleChange change = new RoleChange(renamed, connection);
    boolean taken = change.to(CoreAction.Detach.NOBODY.host(), port, List.of());
    tell(taken, change.refused());
    InfoReport info = info(connection);
    if (taken) {
      core.accept(new CoreInput.Detached(target, info));
    }
    core.accept(new CoreInput.InfoRead(target, info));
  }

  private void follow(
      Connection connection, NodeAddress master, List<Order> rest, Consumer<RoleChange> then) {
    changeRole(connection, master.host(), Integer.toString(master.port()), rest, then);
  }

  /**
   * The effect is read from INFO, at once: a promotion is noticed within milliseconds instead of at
   * the next period.
   *
   * @param then comes next, once the node has taken the role
   * @return whether it has
   */
  private boolean changeRole(
      Connection connection,
      String host,
      String port,
      List<Order> rest,
      Consumer<RoleChange> then) {
    RoleChange change = new RoleChange(renamed, connection);
    boolean taken = change.to(host, port, rest);
    if (taken) {
      then.accept(change);
    }
    tell(taken, change.refused());
    if (change.permanentRejection().isPresent()) {
      wouldRefuse(Map.of(RequiredCommand.ROLE, change.permanentRejection().get()));
    }
    InfoReport info = info(connection);
    if (taken && info.master()) {
      change.makeRoom(NodeInfo.parse(info.raw()));
    }
    core.accept(new CoreInput.InfoRead(target, info));
    return taken;
  }

  /**
   * The writes that wait in the pause are tried again by the server when it ends, and then answered
   * with READONLY, which tells that they were not run. As long as the node would take them, and
   * lose them, it goes on, and who waits in it is thrown out.
   */
  private void endPause(RoleChange change, Connection connection) {
    if (lateWrites.refuse(connection)) {
      change.resumeWrites();
    } else {
      change.dismissClients();
    }
  }

  private void tell(boolean taken, String refused) {
    if (taken) {
      log.debug("[{}] {} changed its role but rejected: {}", owner, target.address(), refused);
    } else if (!refused.equals(refusedBefore)) {
      log.warn(
          "[{}] Cannot change the role of {}: {}. Check the ACL permissions of the"
              + " monitors' user, and renamed commands",
          owner,
          target.address(),
          refused);
    }
    refusedBefore = taken ? "" : refused;
  }

  private void wouldRefuse(Map<RequiredCommand, RequiredCommand.Refusal> refusals) {
    core.accept(new CoreInput.OrdersTried(target, refusals));
  }
}
