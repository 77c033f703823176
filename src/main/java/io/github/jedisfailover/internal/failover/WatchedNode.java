package io.github.jedisfailover.internal.failover;

import static io.github.jedisfailover.internal.failover.Times.NEVER;

import io.github.jedisfailover.topology.NodeAddress;

/** One address of a group: its link, the process behind it, and its state under this master. */
final class WatchedNode {
  private enum Membership {
    /** A seed that was only named is never commanded or promoted. */
    SEED,
    /** Listed as a replica of the group, and a member as soon as it is known which node it is. */
    LISTED,
    MEMBER
  }

  final Target.Redis target;
  final LinkHealth link;

  /** What it is called; never changes, even if what is shown of addresses does. */
  final String name;

  private ServerProcess process = new ServerProcess("", NEVER, false);
  private NodeProgress progress;
  private Membership membership;
  private NodeAddress aliasOf;
  private NodeAddress listedAs;
  private NodeAddress callsMaster;
  private long infoAskedAt = NEVER;
  private long asked;
  private long helloAt;
  private long helloAskedAt = NEVER;
  private boolean hasSavePoints = true;
  private long savePointsAskedAt = NEVER;

  WatchedNode(Target.Redis target, boolean configuredMaster, long now) {
    this.target = target;
    this.link = new LinkHealth(now);
    this.name = target.address().toString();
    this.progress = new NodeProgress(configuredMaster, null, now);
    this.membership = configuredMaster ? Membership.MEMBER : Membership.SEED;
    this.helloAt = now;
  }

  NodeAddress address() {
    return target.address();
  }

  ServerProcess process() {
    return process;
  }

  NodeProgress progress() {
    return progress;
  }

  void replaceProcess(ServerProcess next) {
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
  void connected() {
    helloAskedAt = NEVER;
    savePointsAskedAt = NEVER;
    process.tryCommands(NEVER);
  }

  boolean member() {
    return membership == Membership.MEMBER;
  }

  boolean named() {
    return membership == Membership.LISTED;
  }

  void join() {
    membership = Membership.MEMBER;
  }

  void joinOnFirstInfo() {
    membership = member() ? membership : Membership.LISTED;
  }

  void leave() {
    membership = Membership.SEED;
  }

  /** The node that this address leads to as well; {@code null} if it is a node of its own. */
  NodeAddress aliasOf() {
    return aliasOf;
  }

  void becomeAliasOf(WatchedNode node) {
    node.listedAs = listedAs == null ? node.listedAs : listedAs;
    if (membership != Membership.SEED) {
      node.joinOnFirstInfo();
    }
    aliasOf = node.address();
    leave();
    progress.becomeAlias();
  }

  void endAlias() {
    aliasOf = null;
  }

  /** Where a master reaches it, as it was listed; {@code null} if it never was. */
  NodeAddress listedAs() {
    return listedAs;
  }

  void wasListedAs(NodeAddress address) {
    listedAs = address;
  }

  /** Where this replica reaches our master, if that is none of the addresses that we know. */
  NodeAddress callsMaster() {
    return callsMaster;
  }

  void reachesMasterAt(NodeAddress address) {
    callsMaster = address;
  }

  long infoAskedAt() {
    return infoAskedAt;
  }

  /** Number of the last question for its INFO. */
  long asked() {
    return asked;
  }

  CoreAction askInfo(long now) {
    infoAskedAt = now;
    asked++;
    return new CoreAction.AskInfo(target, asked);
  }

  /** A change of its role is followed by an INFO that nobody has to ask for. */
  void expectInfo(long now) {
    infoAskedAt = now;
  }

  boolean isHelloDue(long now, long period) {
    return now - helloAt >= period && now - helloAskedAt >= period / 2;
  }

  void helloAsked(long now) {
    helloAskedAt = now;
  }

  void helloSaid(long now) {
    helloAt = now;
  }

  /** Assumed until the node has answered otherwise. */
  boolean hasSavePoints() {
    return hasSavePoints;
  }

  long savePointsAskedAt() {
    return savePointsAskedAt;
  }

  CoreAction askSavePoints(long now) {
    savePointsAskedAt = now;
    return new CoreAction.AskSavePoints(target);
  }

  void savePointsRead(boolean configured) {
    hasSavePoints = configured;
  }

  InfoReport info() {
    return process.info();
  }

  long infoAt() {
    return process.infoAt();
  }

  String runId() {
    return process.runId;
  }

  boolean sDown() {
    return progress.isDown();
  }

  boolean reportsMaster() {
    return progress.isMaster();
  }

  NodeAddress reportedMaster() {
    return progress.upstream();
  }

  boolean usable() {
    return link.up() && !sDown();
  }

  boolean loads() {
    return info() != null && info().data().loading();
  }

  /** Whether it has told which process it is since this connection was made. */
  boolean isKnownProcess() {
    return info() != null && infoAt() >= link.connectedAt();
  }

  /** Whether its last INFO may be used for a decision. */
  boolean hasFreshInfo() {
    return link.up() && isKnownProcess() && !process.isOutdated();
  }

  /** Whether this node, as a replica, serves the data of {@code master}. */
  boolean follows(NodeAddress master) {
    return info() != null && !reportsMaster() && info().linkUp() && master.equals(reportedMaster());
  }

  /** Whether it replicates from an address where nothing listens, and so keeps its data. */
  boolean isDetached() {
    return !reportsMaster() && CoreAction.Detach.NOBODY.equals(reportedMaster());
  }

  /** Whether it would take a new role, as far as is known. */
  boolean obeys() {
    return process.refusals() == null
        || process.refusals().keySet().stream().noneMatch(Need::vital);
  }

  /** Its last INFO, which must exist. */
  ReplicationStatus status(GroupRecord record) {
    NodeAddress upstream = info().master() ? null : reportedMaster();
    return new ReplicationStatus(address(), info(), upstream, obeys(), link.takesWrites(), record);
  }
}
