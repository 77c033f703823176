package io.github.jedisfailover.internal.monitor.core.message;

import io.github.jedisfailover.internal.monitor.core.settings.MasterSettings;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Everything that can happen to the core. */
public sealed interface CoreInput {
  /** The group that this input concerns; empty if it names none. */
  default String masterName() {
    return "";
  }

  /** An input from the far end of one link. */
  sealed interface FromLink extends CoreInput {
    Target target();

    @Override
    default String masterName() {
      return target() instanceof Target.Redis node ? node.master() : "";
    }
  }

  /**
   * Time passed. Expected every {@code SentinelCore.TICK_MILLIS} or at {@code tickDueAt()}, later
   * ones are noticed.
   */
  record Tick() implements CoreInput {}

  /**
   * Watch this master from now on, as {@code SENTINEL MONITOR}.
   *
   * @param seeds more nodes that should belong to the group; they are looked at, and left alone
   *     until they are seen to copy a node of the group
   * @param certain {@code false} if several seeds are masters: other voters may know more
   * @param names as in {@link Seeds}
   */
  record Watch(
      MasterSettings settings,
      NodeAddress master,
      List<NodeAddress> seeds,
      boolean certain,
      Map<NodeAddress, NodeAddress> names)
      implements CoreInput {
    public Watch {
      seeds = List.copyOf(seeds);
      names = Map.copyOf(names);
    }
  }

  /**
   * Where the seeds of a group are now: names lead to other addresses, or people changed them.
   *
   * @param names the address of each seed that is a host name and resolves at the moment
   */
  record Seeds(String masterName, List<NodeAddress> seeds, Map<NodeAddress, NodeAddress> names)
      implements CoreInput {
    public Seeds {
      seeds = List.copyOf(seeds);
      names = Map.copyOf(names);
    }
  }

  /** The link is connected and authenticated. */
  record LinkUp(Target target) implements FromLink {}

  /**
   * The connection broke or could not be made; the driver keeps trying until told to close. Its
   * first attempts come at most {@link #SOON_MILLIS} apart.
   *
   * @param reason for people
   */
  record LinkDown(Target target, String reason, Sign sign) implements FromLink {
    /** A process that ends may let somebody in for a moment, and reset that connection. */
    public static final int SOON = 4;

    public static final long SOON_MILLIS = 10;

    /** What it tells of the far end. */
    public enum Sign {
      /** It has closed a connection that stood. */
      CLOSED,
      /** Nobody listens at its address. */
      REFUSED,
      /** The server has rejected the credentials, or has reached {@code maxclients}. */
      REJECTED,
      /** The server has replied that it is running a script. */
      BUSY,
      /** Nothing: it was silent, or we have cut the connection ourselves. */
      NONE;

      /** Classifies an error reply to one of the first commands of a connection. */
      public static Sign ofReply(String error) {
        return error.contains("NOAUTH")
                || error.contains("WRONGPASS")
                || error.contains("max number of clients")
            ? REJECTED
            : error.contains("BUSY ") ? BUSY : NONE;
      }
    }

    public LinkDown(Target target, String reason) {
      this(target, reason, Sign.NONE);
    }

    /** Whether the server has replied to the first commands of the connection. */
    public boolean followsErrorReply() {
      return sign == Sign.REJECTED || sign == Sign.BUSY || reason.contains("LOADING ");
    }
  }

  /** The idle connection to a node has opened or ended. */
  record IdleChanged(Target.Redis target, IdleConnection state) implements FromLink {}

  /** The result of a {@link CoreAction.Dial}. */
  record Dialed(CoreAction.Dial dial, boolean connected, boolean refused) implements FromLink {
    @Override
    public Target target() {
      return dial.target();
    }
  }

  /** A PING left for the socket now; it may have waited for its thread since it was asked for. */
  record PingSent(Target target) implements FromLink {}

  /**
   * Any reply to PING: {@code PONG}, or the text of an error. A {@code BUSY} reply to another
   * command counts too, because a PING would have got the same.
   */
  record Pong(Target target, String reply) implements FromLink {}

  /**
   * A result of {@link CoreAction.KillScript}, which is sent over up to two connections.
   *
   * @param reply {@code OK} or the text of an error; empty if the connection has failed
   */
  record KillAnswered(Target.Redis target, String reply) implements FromLink {}

  /**
   * A reply to INFO.
   *
   * @param number of the {@link CoreAction.AskInfo}; 0 if it belongs to none
   */
  record InfoRead(Target target, InfoReport info, long number) implements FromLink {
    public InfoRead(Target target, InfoReport info) {
      this(target, info, 0);
    }
  }

  /**
   * The reply to {@link CoreAction.AskSavePoints}.
   *
   * @param configured also {@code true} if the node rejects the command
   */
  record SavePointsRead(Target.Redis target, boolean configured) implements FromLink {}

  /**
   * A further result of {@link CoreAction.TryOrders}, unless the setting cannot be read.
   *
   * @param userAsked whether the node was also asked for its default user
   * @param needsPassword whether the node is known to require authentication
   */
  record MasterauthRead(
      Target.Redis target, boolean missing, boolean userAsked, boolean needsPassword)
      implements FromLink {}

  /** The address at the other end of a replica's link to its master. */
  record UpstreamRead(Target.Redis target, NodeAddress address) implements FromLink {}

  /**
   * Precedes each {@link InfoRead} for which {@link InfoReport#hidesDiskError()} holds.
   *
   * @param stopsWrites whether the node's settings are known to stop writes after that error
   */
  record DiskErrorChecked(Target.Redis target, boolean stopsWrites) implements FromLink {}

  /**
   * What came of {@link CoreAction.PauseWrites}.
   *
   * @param refusal the node's error; empty if its writes wait now
   */
  record WritesPaused(Target.Redis target, String refusal) implements FromLink {}

  /**
   * What came of {@link CoreAction.TryOrders}, or of an order that was refused for good.
   *
   * @param refusals none if the node would obey
   */
  record OrdersTried(Target.Redis target, Map<RequiredCommand, RequiredCommand.Refusal> refusals)
      implements FromLink {
    public OrdersTried {
      refusals = Collections.unmodifiableMap(new TreeMap<>(refusals));
    }
  }

  /** A hello, by a node's channel or, {@code direct}, by PUBLISH from the peer itself. */
  record HelloHeard(Hello hello, boolean direct) implements CoreInput {
    @Override
    public String masterName() {
      return hello.masterName();
    }
  }

  /** The PUBLISH of our hello was accepted by the target. */
  record HelloSaid(Target target) implements FromLink {}

  /**
   * {@code SENTINEL IS-MASTER-DOWN-BY-ADDR} from a peer.
   *
   * @param ticket returned in {@link CoreAction.AnswerPeer}
   * @param candidate id that asks for our vote, or {@code *}
   */
  record PeerAsked(long ticket, NodeAddress master, long epoch, String candidate)
      implements CoreInput {}

  /**
   * A peer's answer.
   *
   * @param leader id the peer voted for, or {@code *}
   */
  record PeerAnswered(
      Target.Peer peer, String masterName, boolean down, String leader, long leaderEpoch)
      implements CoreInput {}

  /**
   * A peer's answer to {@link CoreAction.AskMembers}.
   *
   * @param replicas empty if it does not know the group either
   */
  record MembersTold(Target.Peer peer, String masterName, List<NodeAddress> replicas)
      implements CoreInput {
    public MembersTold {
      replicas = List.copyOf(replicas);
    }
  }

  /** A peer's answer to {@link CoreAction.AskDoubts}. */
  record DoubtsTold(Target.Peer peer, String masterName, RecordReply reply) implements CoreInput {}

  /** A peer's answer to {@link CoreAction.AskCopies}. */
  record CopiesTold(Target.Peer peer, String masterName, SyncReplicaReport news)
      implements CoreInput {}

  /**
   * A peer's answer to {@link CoreAction.AskAttach}.
   *
   * @param agreed whether it has stored that this node may confirm writes
   */
  record AttachAnswered(
      Target.Peer peer, String masterName, long epoch, NodeAddress node, boolean agreed)
      implements CoreInput {}

  /**
   * What a node said right after it was told to copy nobody: it takes nothing more.
   *
   * @param info by the same connection
   */
  record Detached(Target.Redis target, InfoReport info) implements FromLink {}

  /** A peer's answer to {@link CoreAction.AskEpoch}. */
  record EpochTold(Target.Peer peer, long epoch) implements CoreInput {}

  /**
   * An operator's order.
   *
   * @param ticket returned in the one {@link CoreAction.AnswerOperator}
   */
  record Operator(long ticket, Order order) implements CoreInput {}

  /** The driver has looked up the name of a host; tells it before what uses it. */
  record HostResolved(String host, String ip) implements CoreInput {}

  /**
   * The last {@link CoreAction.Persist} failed; the actions after it that need it were not carried
   * out.
   */
  record PersistFailed() implements CoreInput {}

  /**
   * While this holds, the monitor replaces no master and overwrites no node, because an operator is
   * about to choose the master.
   */
  record AwaitOperator(boolean waits) implements CoreInput {}

  /** While failovers are paused, the core starts no replacement of the master by itself. */
  record Pause(boolean paused) implements CoreInput {}

  /** No client has a lease any more, after a {@link CoreAction.Suspect} that still applies. */
  record LeasesExpired(String masterName) implements CoreInput {}

  /** A caller had trouble with this node: look now. */
  record Hint(String masterName, NodeAddress node) implements CoreInput {}
}
