package io.github.jedisfailover.internal.monitor.election.leader;

import io.github.jedisfailover.internal.base.text.AvoidReason;
import io.github.jedisfailover.internal.monitor.core.SentinelCore;
import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import io.github.jedisfailover.internal.monitor.core.message.InfoReport;
import io.github.jedisfailover.internal.monitor.core.message.JudgedErrors;
import io.github.jedisfailover.internal.monitor.core.message.MasterOffset;
import io.github.jedisfailover.internal.monitor.core.message.Order;
import io.github.jedisfailover.internal.monitor.core.message.PersistentState;
import io.github.jedisfailover.internal.monitor.election.context.Context;
import io.github.jedisfailover.internal.monitor.election.context.MasterAge;
import io.github.jedisfailover.internal.monitor.election.managers.OtherManagers;
import io.github.jedisfailover.internal.monitor.election.message.ElectionAction;
import io.github.jedisfailover.internal.monitor.election.message.ElectionInput;
import io.github.jedisfailover.internal.monitor.election.register.ElectionChannels;
import io.github.jedisfailover.internal.monitor.election.register.ElectionRecord;
import io.github.jedisfailover.internal.monitor.election.register.Heartbeat;
import io.github.jedisfailover.internal.monitor.election.register.Promotion;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.NullMarked;

/**
 * One term: runs the core, orders the work, waits for the leases and resigns. Every action of the
 * core passes through {@link Commits}. While a commit is pending the core waits, as a voter's does
 * for its disk. The core is discarded when the leader resigns.
 *
 * <p>Safety does not depend on a timely resignation. The package's documentation explains why a
 * deposed leader cannot replace the master.
 */
@NullMarked
public final class Leader implements LeaderLinks.Listener {
  /**
   * A core that has waited for longer would enter TILT mode, which a single monitor never leaves
   * early.
   */
  private static final long STALL_MILLIS = 1_750;

  /** Covers the rounding of clocks, and small differences in their rates. */
  private static final long LEASE_MARGIN_MILLIS = 5;

  private final Context context;
  private final String name;
  private final HistoryKeeper history;
  private final LeaderLinks links;
  private final SentinelCore core;
  private final Announcer announcer;
  private final NodeLabels labels;
  private final Commits commits;
  private final CoreLinks coreLinks;
  private final OperatorOrders orders;
  private final GroupMaintenance maintenance;
  private final Inbox inbox = new Inbox(this::step);
  private final long inheritedLeaseMillis;
  private long tickedAt;
  private long checkedParticipants = Long.MAX_VALUE;
  private long leasesEndAt = Context.NEVER;
  private boolean coreAwaitsLeases;
  private boolean coreAwaitsOperator;
  private boolean coreIsPaused;
  private String resignation = "";
  private boolean yields;

  /**
   * @param first the record to commit first
   * @param inheritedLeaseMillis the length of the leases that the previous record granted
   * @param own hands each heartbeat to this participant's own client
   */
  Leader(
      Context context,
      String rank,
      ElectionRecord first,
      long inheritedLeaseMillis,
      Collection<Seizure> elected,
      Consumer<Heartbeat> own) {
    this.context = context;
    this.inheritedLeaseMillis = inheritedLeaseMillis;
    name = context.settings().name();
    tickedAt = context.now();
    history = new HistoryKeeper(context.author());
    links = new LeaderLinks(context, rank, first, elected, history, this);
    announcer = new Announcer(context, first, own, this::judgedErrors);
    labels = new NodeLabels(context, links);
    context.routes().use(first);
    commits = new Commits(labels.first(first), links, labels::fit);
    LeaderAddresses addresses = new LeaderAddresses(context);
    elected.stream().filter(Seizure::isSeized).forEach(addresses::joined);
    coreLinks = new CoreLinks(context, links, addresses, commits, inbox);
    orders = new OperatorOrders(context, links, labels, commits);
    maintenance =
        new GroupMaintenance(context, links, labels, addresses, commits, this::noFailoverRuns);
    PersistentState state =
        new PersistentState(first.groupId(), first.currentEpoch(), List.of(first.group()));
    core =
        SentinelCore.elected(
            state,
            first.confirmed(),
            context.usedWithoutLeader(),
            context.departures(),
            context.randomLong());
    core.noteMembers(first.members().all(), context.now());
    coreLinks.watch(first);
    inbox.add(
        () ->
            first
                .promotions()
                .forEach(
                    p -> core.learnPromotion(name, p.replicationId(), p.former(), p.offset())));
  }

  /** Must be called before the first {@link #advance()}. */
  public void inherit(
      ToLongFunction<ElectionRecord> masterSilence,
      MasterAge age,
      Map<NodeAddress, AvoidReason> avoided,
      Map<NodeAddress, JudgedErrors> judged) {
    inbox.add(() -> core.inheritAvoided(name, avoided, judged));
    long epoch = commits.latest().group().configEpoch();
    age.note(epoch, context.now());
    age.noteStored(history.masterAgeMillis(epoch), context.now());
    boolean planned = history.beganWithSwitchover(epoch);
    inbox.add(
        () -> core.inheritMasterAge(name, age.millis(context.now()), age.sawChange(), planned));
    long millis = masterSilence.applyAsLong(commits.latest());
    if (millis > 0) {
      inbox.add(() -> core.inheritMasterSilence(name, millis));
    }
  }

  /** A crash of two nodes ends the term, and the next one must know which data are behind. */
  public void inherit(MasterOffset previous) {
    inbox.add(() -> core.inheritMasterOffset(name, previous));
  }

  public MasterOffset masterOffset() {
    return core.masterOffset(name);
  }

  public long term() {
    return commits.latest().term();
  }

  /** Why this participant no longer leads; empty while it does. */
  public String resignation() {
    return resignation;
  }

  /** Whether another participant should be the next leader. */
  public boolean yields() {
    return yields;
  }

  public void feed(CoreInput input) {
    inbox.feed(input);
  }

  public void fromNode(CoreInput.FromLink input) {
    coreLinks.fromNode(input);
  }

  public void feedSubscription(NodeAddress node) {
    coreLinks.feedSubscription(node);
  }

  public void subscriptionLost(NodeAddress node) {
    coreLinks.subscriptionLost(node);
  }

  public void order(ElectionInput.Operator order) {
    orders.add(order);
  }

  public void cancel(long ticket) {
    orders.cancel(ticket);
  }

  @Override
  public void linkDown(NodeAddress node, ElectionInput.LinkLost loss) {
    coreLinks.linkDown(node, loss);
  }

  @Override
  public void resign(String reason) {
    resignation = resignation.isEmpty() ? reason : resignation;
  }

  /** Whether the message is a heartbeat of this term that its own client has already received. */
  public boolean hasAnnounced(String message) {
    ElectionRecord stored = commits.committed();
    return stored != null && Heartbeat.carries(message, stored);
  }

  /** Whether a Sentinel or voter subscribes on a member. */
  public boolean seesManager() {
    return links.subscribers(commits.latest().members()).anyMatch(ElectionChannels::showsManager);
  }

  /** Does all work that is due. */
  public void advance() {
    if (context.isDue(tickDueAt() - SentinelCore.TICK_MILLIS + STALL_MILLIS)) {
      resign(
          commits.awaitsNodes()
              ? "too few nodes have stored a change in time"
              : "this JVM was paused");
    } else if (!commits.withAddressesInUse().members().hasMajority(links.responsive())) {
      resign(links.whyNoMajority());
    }
    orders.extendSettleWait();
    coreLinks.feedNodes();
    boolean more = true;
    while (more && resignation.isEmpty()) {
      more = workOnce();
    }
    if (resignation.isEmpty()) {
      coreLinks.keepConnections();
      announce();
    }
  }

  /** Does the most urgent piece of work. Returns false if there is none, or a commit is awaited. */
  private boolean workOnce() {
    if (inbox.isEmpty()) {
      core.noteInputsRead(context.now());
    }
    commits.amend(labels::withNewMembers);
    commits.send();
    if (commits.isPending()) {
      Optional<Commits.Commit> commit = commits.finish();
      commit.ifPresent(this::afterCommit);
      return commit.isPresent();
    } else if (coreAwaitsOperator != context.awaitsSettle()) {
      coreAwaitsOperator = !coreAwaitsOperator; // The core could overwrite the chosen node first.
      step(new CoreInput.AwaitOperator(coreAwaitsOperator));
    } else if (coreIsPaused != orders.pausesFailovers()) {
      coreIsPaused = !coreIsPaused;
      step(new CoreInput.Pause(coreIsPaused));
    } else if (links.beginJoins(commits.latest())) {
      commits.propose(commits.latest()); // Only a leader that is not deposed can commit this.
    } else if (context.now() >= nextTickAt()) {
      tickedAt = context.now();
      inbox.add(this::maintain);
      step(new CoreInput.Tick());
    } else if (coreAwaitsLeases && context.isDue(leasesEndAt)) {
      coreAwaitsLeases = false;
      step(new CoreInput.LeasesExpired(name));
    } else if (!inbox.isEmpty()) {
      inbox.runNext();
    } else {
      context.wakeBy(nextTickAt()); // The steps above may have postponed it.
      return false;
    }
    return true;
  }

  private long tickDueAt() {
    return Math.max(core.tickDueAt(), tickedAt + SentinelCore.TICK_MILLIS);
  }

  /** {@link #maintain()} follows each tick, so its pending work keeps the ticks frequent. */
  private long nextTickAt() {
    boolean idle =
        orders.areAllAnswered()
            && announcer.hasExaminedNodes()
            && !commits.latest().members().isChanging();
    return idle ? tickDueAt() : tickedAt + SentinelCore.TICK_MILLIS;
  }

  /** If a step changes the record, its actions and its topology wait for that commit. */
  private void step(CoreInput input) {
    ElectionRecord next = commits.latest();
    if (input instanceof CoreInput.Detached detached) { // A second promotion may follow.
      InfoReport.Data data = detached.info().data();
      next = next.with(new Promotion(data.history(), data.former(), data.formerUntil()));
    }
    List<CoreAction> actions = core.step(input, context.now());
    for (CoreAction action : actions) {
      if (action instanceof CoreAction.Persist persist) {
        next = next.with(persist.state());
      } else if (action instanceof CoreAction.Suspect suspect) {
        if (suspect.suspected() && !context.managers().masterFailed()) {
          resign(OtherManagers.PRESENT); // A failover would be abandoned halfway.
          return;
        }
        next = next.withFlags(suspect.suspected(), next.confirmed());
        coreAwaitsLeases = suspect.suspected();
      } else if (action instanceof CoreAction.PublishTopology topology
          && !topology.process().held()) {
        next = next.withFlags(next.suspect(), true);
      }
    }
    history.note(commits.latest(), next, actions, orders.running());
    announcer.noteStep(input, actions);
    carryOut(commits.submit(next, actions));
  }

  private void afterCommit(Commits.Commit commit) {
    ElectionRecord before = commit.before();
    ElectionRecord record = commit.record();
    if (commit.repairsAddresses()) {
      resign("it has corrected the addresses of the nodes to " + record.members().all());
      return;
    } else if (before == null) {
      leasesEndAt = context.now() + inheritedLeaseMillis + LEASE_MARGIN_MILLIS;
      context.log(
          CoreAction.Level.NOTICE,
          "This client now leads node election (term %d, nodes %s)"
              .formatted(record.term(), record.members().all()));
    } else if (before.members().isChanging() && !record.members().isChanging()) {
      links.release(before.members(), record.members());
      context.log(
          CoreAction.Level.NOTICE, "The nodes of node election are now " + record.members().all());
    }
    if (before == null || !before.members().equals(record.members())) {
      core.noteMembers(record.members().all(), context.now());
    }
    if (before != null && record.copies() < before.copies() && record.copies() > 0) {
      core.lowerCopies(name, record.copies()); // A successor would await absent members again.
    } else if (before != null && before.copies() != record.copies()) {
      resign("'copies' has changed to " + record.copies()); // The next core starts with it.
    }
    if (record.suspect() && (before == null || !before.suspect())) {
      leasesEndAt =
          Math.max(leasesEndAt, context.now() + record.leaseMillis() + LEASE_MARGIN_MILLIS);
    }
    links.finishJoins().forEach(coreLinks::joined);
    if (before != null && !record.suspect() && !before.group().equals(record.group())) {
      announcer.refresh(); // Health must show at once that a new replica has not caught up.
    }
    carryOut(commit.released()); // A new master and the refreshed readiness share one heartbeat.
  }

  /** The clients hear of a new master before the commands that follow it occupy the nodes. */
  private void carryOut(List<CoreAction> released) {
    for (CoreAction action : released) {
      if (!(action instanceof CoreAction.PublishTopology topology)) {
        carryOut(action);
      } else if (announcer.change(topology)) {
        announce();
      }
    }
  }

  private void carryOut(CoreAction action) {
    if (action instanceof CoreAction.SayHello) {
      return; // A Sentinel would count this monitor as a peer, and need a larger majority.
    }
    if (action instanceof CoreAction.ToLink command) {
      coreLinks.execute(command);
    } else if (action instanceof CoreAction.OpenLink open) {
      announcer.awaitNode(open.target().address());
      coreLinks.open(open.target().address());
    } else if (action instanceof CoreAction.Dial dial) {
      context.emit(new ElectionAction.Dial(dial, context.dialAddress(dial.target().address())));
    } else if (action instanceof CoreAction.CloseLink close) {
      coreLinks.close(close.target().address());
    } else if (action instanceof CoreAction.CutLink cut) {
      coreLinks.cut(cut.target().address());
    } else if (action instanceof CoreAction.AnnounceSwitchover) {
      announcer.announceSwitchover();
    } else if (action instanceof CoreAction.YieldLeadership) {
      yieldOrReconnect();
    } else if (action instanceof CoreAction.AnswerOperator answer) {
      orders.finish(answer);
    } else if (action instanceof CoreAction.Report
        || action instanceof CoreAction.Note
        || action instanceof CoreAction.CalledDown
        || action instanceof CoreAction.Discarded) {
      context.tell(action);
    }
  }

  /** The master works, so the fault is in this client or in its connection. */
  private void yieldOrReconnect() {
    NodeAddress master = commits.latest().master();
    coreLinks.forgetSubscriptionLoss(master);
    if (announcer.participants() > 1) {
      yieldLead("the replicas reach the master and this client does not");
    } else {
      coreLinks.reconnectIfSilent(master);
    }
  }

  private void yieldLead(String reason) {
    yields = true;
    resign(reason);
  }

  private Map<NodeAddress, JudgedErrors> judgedErrors() {
    return core.judgedErrors(name);
  }

  private void announce() {
    ElectionRecord stored = commits.committed();
    if (stored != null) {
      announcer.announceIfDue(
          stored, commits.isPending(), core.masterSilence(name), links, () -> core.readiness(name));
    }
  }

  /** Follows each tick, and makes at most one change. */
  private void maintain() {
    if (orders.recordFailedSaves()) {
      return;
    }
    orders.answerIfSaved();
    ElectionRecord record = commits.latest();
    if (record.members().isChanging()) {
      maintenance.finishMemberChange();
    } else if (orders.peek() instanceof Order.Pause pause) {
      if (orders.storePause(pause, announcer.hasExaminedNodes())) {
        // Only the command line orders a pause. It is about to exit, so another client must lead.
        yieldLead("it has " + (pause.paused() ? "paused" : "resumed") + " failovers");
      }
    } else if (announcer.isReadyForOrders() && orders.hasQueued()) {
      step(orders.take());
    } else if (announcer.hasExaminedNodes() && !record.suspect() && !orders.hasUnfinished()) {
      checkReplicasForNewcomers(record);
      maintenance.advance().ifPresent(this::resetCore);
    }
  }

  /**
   * A new client may soon succeed this one. It cannot tell whether a replica's errors are recent,
   * so the core must see them now instead of at its next period.
   */
  private void checkReplicasForNewcomers(ElectionRecord record) {
    if (announcer.participants() > checkedParticipants) {
      record.group().replicas().forEach(replica -> feed(new CoreInput.Hint(name, replica)));
    }
    checkedParticipants = announcer.participants();
  }

  private void resetCore(CoreInput reset) {
    announcer.reexamine(commits.latest());
    step(reset);
  }

  private boolean noFailoverRuns() {
    return core.runsNoFailover(name);
  }

  /** Closes the connections, and answers the commands that have not finished. */
  public void close() {
    links.close();
    orders.close(resignation);
  }
}
