package io.github.jedisfailover.internal.monitor.core.state;

import static io.github.jedisfailover.internal.monitor.core.state.Times.NEVER;

import io.github.jedisfailover.internal.monitor.core.message.Hello;
import io.github.jedisfailover.internal.monitor.core.message.SyncReplicaReport;
import io.github.jedisfailover.internal.monitor.core.message.Target;

/** Another voter. The link is shared by all groups, its opinions are kept by each group. */
public final class PeerNode {
  public Target.Peer target;
  public final LinkHealth link;
  public String id = "";

  /** Whether it told its identity since our start; before, it is what our state says. */
  public boolean idTold;

  /** Whether it told its epoch to us itself, long enough after our start. */
  public boolean heardDirectly;

  /** People were told that it is gone. */
  public boolean missed;

  public long epochAskedAt = NEVER;

  /** When its last hello was heard, also through a node. */
  public long helloAt = NEVER;

  /** The newest epoch it told. */
  public long currentEpoch;

  public PeerNode(Target.Peer target, long now) {
    this.target = target;
    this.link = new LinkHealth(now);
  }

  /** What this peer last said of one group. */
  public static final class Opinion {
    public boolean sDown;
    public long sDownSince = NEVER;
    public boolean masterDown;
    public long answeredAt;
    public long askedAt = NEVER;
    public String leader = "*";
    public long leaderEpoch;
    public long helloAt;
    public long helloSaidAt = NEVER;

    /** The last hello that came from the peer itself, not through a node's channel. */
    public Hello direct;

    public long directAt = NEVER;

    /** Whether it was asked which nodes belong to the group, and has answered. */
    public boolean membersTold;

    public long membersAskedAt = NEVER;

    /** Whether it could vote when it last told its record. */
    public boolean votes = true;

    public long recordToldAt = NEVER;
    public long recordAskedAt = NEVER;

    /** What it knows of copies; {@code null} before it has told. */
    public SyncReplicaReport copies;

    public long copiesToldAt = NEVER;
    public long copiesAskedAt = NEVER;

    public Opinion(long now) {
      answeredAt = now;
      helloAt = now;
    }

    /** After a switch nothing that was said of the old master counts any more. */
    public void forget() {
      masterDown = false;
      leader = "*";
    }
  }
}
