package io.github.jedisfailover.internal.monitor.core.state;

import static io.github.jedisfailover.internal.monitor.core.state.Times.NEVER;

import io.github.jedisfailover.internal.monitor.core.decision.ReplicationStatus;
import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.GroupRecord;
import io.github.jedisfailover.internal.monitor.core.message.InfoReport;
import io.github.jedisfailover.internal.monitor.core.message.RequiredCommand;
import io.github.jedisfailover.internal.monitor.core.message.Target;
import io.github.jedisfailover.topology.NodeAddress;

/** One address of a group: its link, the process behind it, and its state under this master. */
public final class WatchedNode {
  private enum Membership {
    /** A seed that was only named is never commanded or promoted. */
    SEED,
    /** Listed as a replica of the group, and a member as soon as it is known which node it is. */
    LISTED,
    MEMBER
  }

  public final Target.Redis target;
  public final LinkHealth link;

  /** What it is called; never changes, even if what is shown of addresses does. */
  public final String name;

  private ServerProcess process = new ServerProcess("", NEVER, false);
  private NodeProgress progress;
  private Membership membership;
  private NodeAddress aliasOf;
  private NodeAddress listedAs;
  private NodeAddress callsMaster;
  private long infoAskedAt = NEVER;
  private long asked;
  private long unansweredSince = NEVER;
  private long helloAt;
  private long helloAskedAt = NEVER;
  private boolean diskErrorStopsWrites;
  private boolean hasSavePoints = true;
  private long savePointsAskedAt = NEVER;

  public WatchedNode(Target.Redis target, boolean configuredMaster, long now) {
    this.target = target;
    this.link = new LinkHealth(now);
    this.name = target.address().toString();
    this.progress = new NodeProgress(configuredMaster, null, now);
    this.membership = configuredMaster ? Membership.MEMBER : Membership.SEED;
    this.helloAt = now;
  }

  public NodeAddress address() {
    return target.address();
  }

  public ServerProcess process() {
    return process;
  }

  public NodeProgress progress() {
    return progress;
  }

  public void replaceProcess(ServerProcess next) {
    process = next;
  }

  /** The group has another master, or was reset. The link stays open. */
  void beginTerm(boolean master, long now) {
    link.reset(now);
    progress = new NodeProgress(master, progress.upstream(), now);
    process.outdate();
    callsMaster = null;
    infoAskedAt = NEVER;
    if (master) {
      membership = Membership.MEMBER;
      aliasOf = null;
    }
  }

  /** It may be another process, with another configuration. */
  public void connected() {
    unansweredSince = NEVER;
    helloAskedAt = NEVER;
    savePointsAskedAt = NEVER;
    process.tryCommands(NEVER);
  }

  public boolean member() {
    return membership == Membership.MEMBER;
  }

  public boolean named() {
    return membership == Membership.LISTED;
  }

  public void join() {
    membership = Membership.MEMBER;
  }

  public void joinOnFirstInfo() {
    membership = member() ? membership : Membership.LISTED;
  }

  public void leave() {
    membership = Membership.SEED;
  }

  /** The node that this address leads to as well; {@code null} if it is a node of its own. */
  public NodeAddress aliasOf() {
    return aliasOf;
  }

  public void becomeAliasOf(WatchedNode node) {
    node.listedAs = listedAs == null ? node.listedAs : listedAs;
    if (membership != Membership.SEED) {
      node.joinOnFirstInfo();
    }
    aliasOf = node.address();
    leave();
    progress.becomeAlias();
  }

  public void endAlias() {
    aliasOf = null;
  }

  /** Where a master reaches it, as it was listed; {@code null} if it never was. */
  public NodeAddress listedAs() {
    return listedAs;
  }

  public void wasListedAs(NodeAddress address) {
    listedAs = address;
  }

  /** Where this replica reaches our master, if that is none of the addresses that we know. */
  public NodeAddress callsMaster() {
    return callsMaster;
  }

  public void reachesMasterAt(NodeAddress address) {
    callsMaster = address;
  }

  public long infoAskedAt() {
    return infoAskedAt;
  }

  /** Number of the last question for its INFO. */
  public long asked() {
    return asked;
  }

  CoreAction askInfo(long now) {
    infoAskedAt = now;
    unansweredSince = unansweredSince == NEVER ? now : unansweredSince;
    asked++;
    return new CoreAction.AskInfo(target, asked);
  }

  /** Returns a time before which this request for INFO was not sent, or {@link Times#NEVER}. */
  public long infoAnswered(long number) {
    long since = number == 0 ? NEVER : unansweredSince;
    unansweredSince = number == asked ? NEVER : unansweredSince;
    return since;
  }

  /** Whether a request for INFO has no reply yet. */
  public boolean awaitsInfo() {
    return unansweredSince != NEVER;
  }

  /** A change of its role is followed by an INFO that nobody has to ask for. */
  public void expectInfo(long now) {
    infoAskedAt = now;
  }

  public boolean isHelloDue(long now, long period) {
    return now - helloAt >= period && now - helloAskedAt >= period / 2;
  }

  public void helloAsked(long now) {
    helloAskedAt = now;
  }

  public void helloSaid(long now) {
    helloAt = now;
  }

  /** Assumed until the node has answered otherwise. */
  public boolean hasSavePoints() {
    return hasSavePoints;
  }

  public long savePointsAskedAt() {
    return savePointsAskedAt;
  }

  public CoreAction askSavePoints(long now) {
    savePointsAskedAt = now;
    return new CoreAction.AskSavePoints(target);
  }

  public void savePointsRead(boolean configured) {
    hasSavePoints = configured;
  }

  public InfoReport info() {
    return process.info();
  }

  public long infoAt() {
    return process.infoAt();
  }

  public String runId() {
    return process.runId;
  }

  public boolean sDown() {
    return progress.isDown();
  }

  public boolean reportsMaster() {
    return progress.isMaster();
  }

  public NodeAddress reportedMaster() {
    return progress.upstream();
  }

  public boolean usable() {
    return link.up() && !sDown();
  }

  /** Whether it does not answer at the moment, even if {@code downAfter} has not passed yet. */
  public boolean isAbsent(long now) {
    return sDown()
        || !link.isExpected() && !link.blinks(now)
        || link.silence(now) > Times.INFO_PERIOD_IN_TROUBLE;
  }

  public boolean loads() {
    return info() != null && info().data().loading();
  }

  /** Whether it has told which process it is since this connection was made. */
  public boolean isKnownProcess() {
    return info() != null && infoAt() >= link.connectedAt();
  }

  /** Whether its last INFO may be used for a decision. */
  public boolean hasFreshInfo() {
    return link.up() && isKnownProcess() && !process.isOutdated();
  }

  /** Whether this node, as a replica, serves the data of {@code master}. */
  public boolean follows(NodeAddress master) {
    return info() != null && !reportsMaster() && info().linkUp() && master.equals(reportedMaster());
  }

  /** Whether it replicates from an address where nothing listens, and so keeps its data. */
  public boolean isDetached() {
    return !reportsMaster() && CoreAction.Detach.NOBODY.equals(reportedMaster());
  }

  /** Whether it would take a new role, as far as is known. */
  public boolean obeys() {
    return process.refusals() == null
        || process.refusals().keySet().stream().noneMatch(RequiredCommand::vital);
  }

  public void diskErrorChecked(boolean stopsWrites) {
    diskErrorStopsWrites = stopsWrites;
  }

  /** Whether it is certain to reply MISCONF as a master. */
  public boolean rejectsWritesAsMaster() {
    return !link.takesWrites() || !takesWritesAsMaster() && diskErrorStopsWrites;
  }

  /** Whether nothing indicates that it would reply MISCONF as a master. */
  public boolean takesWritesAsMaster() {
    return link.takesWrites() && !(info() != null && info().hidesDiskError());
  }

  /** Its last INFO, which must exist. */
  public ReplicationStatus status(GroupRecord record) {
    NodeAddress upstream = info().master() ? null : reportedMaster();
    return new ReplicationStatus(
        address(), info(), upstream, obeys(), takesWritesAsMaster(), record);
  }
}
