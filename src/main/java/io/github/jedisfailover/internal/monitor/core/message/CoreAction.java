package io.github.jedisfailover.internal.monitor.core.message;

import io.github.jedisfailover.internal.base.text.AvoidReason;
import io.github.jedisfailover.internal.base.text.GroupName;
import io.github.jedisfailover.internal.monitor.core.settings.GlobalSettings;
import io.github.jedisfailover.internal.monitor.core.settings.MasterSettings;
import io.github.jedisfailover.internal.monitor.core.settings.Periods;
import io.github.jedisfailover.topology.MasterProcess;
import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.TopologySnapshot;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** What the driver must do, in the order given. */
public sealed interface CoreAction {
  /** Whether it is dropped when a {@link Persist} before it in the same step has failed. */
  default boolean needsDisk() {
    return !(this instanceof Unconditional);
  }

  /** Promises nothing to other monitors, and the core assumes that it was done. */
  sealed interface Unconditional extends CoreAction {}

  /** Is sent over the link to its target. */
  sealed interface ToLink extends CoreAction {
    Target target();
  }

  /** Connect and keep connecting; report {@code LinkUp} and {@code LinkDown}. */
  record OpenLink(Target target) implements Unconditional {}

  /** Forget the link; nothing more is reported of it. */
  record CloseLink(Target target) implements Unconditional {}

  record Ping(Target target) implements ToLink {}

  /**
   * @param number comes back with the answer; 0 if nobody needs it
   */
  record AskInfo(Target target, long number) implements ToLink {
    public AskInfo(Target target) {
      this(target, 0);
    }
  }

  /** PUBLISH the hello on the target. */
  record SayHello(Target target, Hello hello) implements ToLink {}

  /** {@code SENTINEL IS-MASTER-DOWN-BY-ADDR}; {@code candidate} is our id, or {@code *}. */
  record AskPeer(
      Target.Peer peer, String masterName, NodeAddress master, long epoch, String candidate)
      implements CoreAction {}

  /** Drop the connections of this link and connect again, with the settings that hold now. */
  record CutLink(Target target) implements Unconditional {}

  /** What to know of a group before its links are opened: credentials, renamed commands. */
  record UseSettings(MasterSettings settings) implements Unconditional {}

  /** Settings of the whole process have changed. */
  record UseGlobals(GlobalSettings global, Periods periods) implements Unconditional {}

  /** Look up the name of a host; {@link CoreInput.HostResolved} tells what was found. */
  record Resolve(String host) implements Unconditional {}

  /** The reply to a {@link CoreInput.Operator}. */
  record AnswerOperator(long ticket, OrderResult result) implements CoreAction {}

  /** End the process at once: an operator asked for a simulated failure. */
  record Crash(int status) implements CoreAction {}

  /**
   * A line for the log that is no event.
   *
   * @param group the name of the group that the text concerns and does not name; empty if none
   * @param sentinels whether it is Redis Sentinel's, in its words
   */
  record Note(Level level, String group, String text, boolean sentinels) implements Unconditional {
    public Note(Level level, String group, String text) {
      this(level, group, text, false);
    }

    /** The text after the group's name, unless the log's prefix is that name. */
    public String line(String prefix) {
      return group.isEmpty() ? text : GroupName.mention(prefix, group, "%s: ") + text;
    }
  }

  /** {@code SENTINEL REPLICAS}: which nodes the peer knows to belong to the group. */
  record AskMembers(Target.Peer peer, String masterName) implements CoreAction {}

  /** {@code SENTINEL DOUBTS}: the peer's record of the group. */
  record AskDoubts(Target.Peer peer, String masterName) implements CoreAction {}

  /** {@code SENTINEL COPIES}: what the peer knows of the copies of a master's writes. */
  record AskCopies(Target.Peer peer, String masterName) implements CoreAction {}

  /**
   * {@code SENTINEL ATTACH}: whether this node may copy the master of that epoch; the peer stores
   * it before it agrees.
   */
  record AskAttach(Target.Peer peer, String masterName, long epoch, NodeAddress node)
      implements CoreAction {}

  /** {@code SENTINEL EPOCH}: which epoch the peer knows now. */
  record AskEpoch(Target.Peer peer) implements CoreAction {}

  /** The reply to a {@link CoreInput.PeerAsked}. */
  record AnswerPeer(long ticket, boolean down, String leader, long leaderEpoch)
      implements CoreAction {}

  /** {@code SCRIPT KILL}, or {@code FUNCTION KILL}: one of them keeps the node from answering. */
  record KillScript(Target.Redis target, boolean function) implements ToLink {}

  /** Runs a program of the operator's; it may fail, and be repeated, without the core's notice. */
  record RunScript(String path, List<String> arguments) implements Unconditional {
    public RunScript {
      arguments = List.copyOf(arguments);
    }
  }

  /**
   * Find out, without a change to the node, which of a failover's orders it would refuse; {@link
   * CoreInput.OrdersTried} tells.
   */
  record TryOrders(Target.Redis target) implements Unconditional, ToLink {}

  /** Asks whether the default user needs a password. {@link CoreInput.MasterauthRead} follows. */
  record AskDefaultUser(Target.Redis target) implements Unconditional, ToLink {}

  /**
   * {@code SLAVEOF NO ONE}, kept over a restart.
   *
   * @param dismisses whether all clients are thrown out
   */
  record MakeMaster(Target.Redis target, boolean dismisses) implements ToLink {}

  /**
   * {@code SLAVEOF host port}, kept over a restart.
   *
   * @param dismisses whether all clients are thrown out, since some may take it for a master
   */
  record MakeReplicaOf(Target.Redis target, NodeAddress master, boolean dismisses)
      implements ToLink {}

  /**
   * {@code SLAVEOF host port} and nothing else: a replica copies another node or, with an address
   * where nobody is, none. Clients stay, the configuration too.
   */
  record Follow(Target.Redis target, NodeAddress master) implements ToLink {}

  /**
   * As {@link Follow} with an address where nobody is; {@link CoreInput.Detached} tells what the
   * node holds then.
   */
  record Detach(Target.Redis target) implements ToLink {
    /** Nothing listens there. */
    public static final NodeAddress NOBODY = new NodeAddress("127.0.0.1", 1);
  }

  /** {@code CONFIG GET save}; {@link CoreInput.SavePointsRead} has the result. */
  record AskSavePoints(Target.Redis target) implements ToLink {}

  /** {@code CLIENT LIST TYPE master}; {@link CoreInput.UpstreamRead} has the result, if any. */
  record AskUpstream(Target.Redis target) implements ToLink {}

  /** Closes a master's connection to a replica that has left its address. */
  record DropReplica(Target.Redis target, NodeAddress replica) implements ToLink {}

  /**
   * {@code CLIENT PAUSE millis WRITE}; {@link CoreInput.WritesPaused} tells what came of it, and an
   * INFO that was read after it follows.
   */
  record PauseWrites(Target.Redis target, long millis) implements ToLink {}

  /** {@code CLIENT UNPAUSE}. */
  record ResumeWrites(Target.Redis target) implements Unconditional, ToLink {}

  /**
   * {@code SLAVEOF host port} that spares the clients, and the end of the pause: what waited in it
   * is refused as by any replica.
   */
  record StepDown(Target.Redis target, NodeAddress master) implements ToLink {}

  /**
   * {@code CLIENT KILL}, as in the other changes of a role, but after the clients were answered.
   */
  record DismissClients(Target.Redis target) implements ToLink {}

  /** The end of what keeps a node from taking late writes since it stepped down. */
  record TakeWrites(Target.Redis target) implements ToLink {}

  /**
   * Store before any later action of this step is carried out; on failure drop those that need it.
   */
  record Persist(PersistentState state) implements CoreAction {}

  /** {@code CLIENT KILL TYPE master}, after which the replica reconnects to its master. */
  record DropMasterLink(Target.Redis target) implements ToLink {}

  /** Replaces a leader's connection, because another process listens at its address now. */
  record Reconnect(Target.Redis target) implements ToLink {}

  /**
   * Stores on the nodes whether the master may be replaced soon. Clients get no lease while it may.
   * {@link CoreInput.LeasesExpired} follows.
   */
  record Suspect(boolean suspected) implements CoreAction {}

  /** The replicas reach the master and this monitor does not, so another monitor should lead. */
  record YieldLeadership() implements CoreAction {}

  /** Tries a TCP handshake, and sends nothing. Dials overlap, so that a distant host can answer. */
  record Dial(Target.Redis target, long startedAt) implements CoreAction {
    public static final int TIMEOUT_MILLIS = 750;
  }

  /** A quorum has called the master down, this monitor among them. */
  record CalledDown(Target.Redis master, Evidence by) implements Unconditional {
    /** What this monitor knows it by. */
    public enum Evidence {
      /** Its process has ended. */
      ENDED,
      SILENT,
      /** It answers, and cannot be used. */
      UNFIT
    }
  }

  /**
   * An old master is made a replica, and what only it had is gone.
   *
   * @param bytes of the replication stream, at most
   */
  record Discarded(String masterName, NodeAddress old, long bytes) implements CoreAction {}

  /**
   * Notifies the clients that a switchover begins soon.
   *
   * @param configEpoch the epoch of the master that it will replace
   */
  record AnnounceSwitchover(String masterName, long configEpoch) implements Unconditional {}

  /**
   * A new view of one group, for the clients in this JVM.
   *
   * @param process of the master, which clients may use
   * @param trouble why the master cannot be used or, if it can, why the one before was replaced;
   *     for people, to follow its address
   * @param avoided the replicas that reads use only as their last choice
   */
  record PublishTopology(
      String masterName,
      TopologySnapshot snapshot,
      MasterProcess process,
      String trouble,
      Map<NodeAddress, AvoidReason> avoided)
      implements Unconditional {
    public PublishTopology {
      avoided = Collections.unmodifiableMap(new TreeMap<>(avoided));
    }

    /** A view in which reads avoid no replica. */
    public PublishTopology(
        String masterName, TopologySnapshot snapshot, MasterProcess process, String trouble) {
      this(masterName, snapshot, process, trouble, Map.of());
    }
  }

  /** An event, with Sentinel's name and payload. */
  record Report(Level level, String name, String payload) implements Unconditional {}

  /** Sentinel's log level of an event. */
  enum Level {
    WARNING,
    NOTICE,
    VERBOSE,
    DEBUG
  }
}
