package io.github.jedisfailover.internal.monitor.election.leader;

import io.github.jedisfailover.internal.monitor.core.SentinelCore;
import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import io.github.jedisfailover.internal.monitor.core.message.CoreView;
import io.github.jedisfailover.internal.monitor.core.message.IdleConnection;
import io.github.jedisfailover.internal.monitor.core.message.InfoReport;
import io.github.jedisfailover.internal.monitor.core.message.Order;
import io.github.jedisfailover.internal.monitor.core.message.OrderResult;
import io.github.jedisfailover.internal.monitor.core.message.PersistentState;
import io.github.jedisfailover.internal.monitor.core.message.Readiness;
import io.github.jedisfailover.internal.monitor.core.message.Target;
import io.github.jedisfailover.internal.monitor.core.settings.MasterOption;
import io.github.jedisfailover.internal.monitor.election.context.Context;
import io.github.jedisfailover.internal.monitor.election.identity.AddressRepair;
import io.github.jedisfailover.internal.monitor.election.identity.NodeMap;
import io.github.jedisfailover.internal.monitor.election.managers.OtherManagers;
import io.github.jedisfailover.internal.monitor.election.message.ElectionAction;
import io.github.jedisfailover.internal.monitor.election.message.ElectionInput;
import io.github.jedisfailover.internal.monitor.election.register.ElectionChannels;
import io.github.jedisfailover.internal.monitor.election.register.ElectionRecord;
import io.github.jedisfailover.internal.monitor.election.register.Heartbeat;
import io.github.jedisfailover.internal.monitor.election.register.Members;
import io.github.jedisfailover.internal.monitor.election.register.NodeReport;
import io.github.jedisfailover.internal.monitor.election.register.Promotion;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * One term: runs the core and commits its state on the nodes. While a commit is in progress the
 * core waits, as a voter's does for its disk, and none of its actions takes effect. The core is
 * discarded when the leader resigns.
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

  /** How long no client must have asked for the record's {@code copies} before they are lowered. */
  private static final long LOWER_COPIES_MILLIS = 60_000;

  /** How long the answer to a pause waits for slow nodes to save it. */
  private static final long SAVE_MILLIS = 2_000;

  private static final long OWN_TICKET = -1;

  private final Context context;
  private final String name;
  private final LeaderLinks links;
  private final SentinelCore core;
  private final Announcer announcer;
  private final NodeLabels labels;
  private final LeaderAddresses addresses;
  private final MembershipRule membership = new MembershipRule();
  private final Deque<Runnable> inbox = new ArrayDeque<>();
  private final Deque<ElectionInput.Operator> orders = new ArrayDeque<>();
  private final Set<Long> tickets = new TreeSet<>();

  /** They wait until the master has saved its role, because the caller may exit at once. */
  private final List<CoreAction> answers = new ArrayList<>();

  private final Set<NodeAddress> watched = new TreeSet<>();

  /** The connection that the core takes for each node's. Its commands go to no later one. */
  private final Map<NodeAddress, Seizure> coreLinks = new HashMap<>();

  private final long inheritedLeaseMillis;
  private ElectionRecord record;

  /** The record before a repair of its addresses, which is the last commit of a term. */
  private @Nullable ElectionRecord unrepaired;

  private CoreInput.Seeds fedSeeds;
  private Map<String, String> fedHosts = Map.of();
  private Map<NodeAddress, NodeAddress> fedRoutes;

  private @Nullable ElectionRecord sent;
  private @Nullable ElectionRecord committed;
  private List<CoreAction> awaitingCommit = List.of();
  private long tickedAt;
  private long copiesWantedAt;
  private long leasesEndAt = Context.NEVER;
  private boolean coreAwaitsLeases;
  private boolean coreAwaitsOperator;
  private boolean coreIsPaused;
  private long pauseOrderedAt;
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
    record = first;
    tickedAt = context.now();
    copiesWantedAt = context.now();
    links = new LeaderLinks(context, rank, first, elected, this);
    announcer = new Announcer(context, first, own);
    labels = new NodeLabels(context, links);
    context.routes().use(first);
    record = labels.first(first);
    addresses = new LeaderAddresses(context);
    elected.stream().filter(Seizure::isSeized).forEach(addresses::joined);
    PersistentState state =
        new PersistentState(first.groupId(), first.currentEpoch(), List.of(first.group()));
    core =
        SentinelCore.elected(
            state,
            first.confirmed(),
            context.usedWithoutLeader(),
            context.departures(),
            context.randomLong());
    CoreInput.Seeds seeds = context.routes().map().sharedSeeds();
    fedSeeds = seeds;
    fedRoutes = context.routes().map().routes();
    feedNodes();
    feed(
        new CoreInput.Watch(
            context.settings().with(MasterOption.COPIES, first.copies()),
            first.master(),
            seeds.seeds(),
            true,
            seeds.names()));
    inbox.add(
        () ->
            first
                .promotions()
                .forEach(
                    p -> core.learnPromotion(name, p.replicationId(), p.former(), p.offset())));
  }

  /** Must be called before the first {@link #advance()}. */
  public void inherit(ToLongFunction<ElectionRecord> masterSilence) {
    long millis = masterSilence.applyAsLong(record);
    if (millis > 0) {
      inbox.add(() -> core.inheritMasterSilence(name, millis));
    }
  }

  public long term() {
    return record.term();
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
    inbox.add(() -> step(input));
  }

  /** Tells the core what has changed about the configured nodes. */
  private void feedNodes() {
    Map<String, String> hosts = context.routes().lookup().hosts();
    boolean resolved = !hosts.equals(fedHosts);
    if (resolved) {
      fedHosts = hosts;
      new TreeMap<>(hosts).forEach((host, ip) -> feed(new CoreInput.HostResolved(host, ip)));
    }
    NodeMap map = context.routes().map();
    if (resolved && committed != null || !map.sharedSeeds().equals(fedSeeds)) {
      fedSeeds = map.sharedSeeds();
      feed(fedSeeds);
    }
    if (!map.routes().equals(fedRoutes)) {
      fedRoutes = map.routes();
      watched.forEach(this::feedSubscription);
    }
  }

  /** The record with the addresses that this term's connections and core use. */
  private ElectionRecord current() {
    return Objects.requireNonNullElse(unrepaired, record);
  }

  public void fromNode(CoreInput.FromLink input) {
    inbox.add(
        () -> {
          NodeAddress node = input.target().address();
          if (coreLinks.containsKey(node)) {
            step(
                links.carrier(node).map(link -> addresses.read(input, link, record)).orElse(input));
          }
        });
  }

  public void feedSubscription(NodeAddress node) {
    IdleConnection state = context.subscription(context.route(node));
    if (state != null) {
      feed(new CoreInput.IdleChanged(new Target.Redis(name, node), state));
    }
  }

  /** A subscription notices a crash at once, and the command connection only at its next use. */
  public void subscriptionLost(NodeAddress node) {
    links
        .carrier(node)
        .ifPresent(link -> link.execute(new CoreAction.Ping(new Target.Redis(name, node))));
  }

  public void order(ElectionInput.Operator order) {
    tickets.add(order.ticket());
    orders.add(order);
    pauseOrderedAt = context.now();
  }

  public void cancel(long ticket) {
    tickets.remove(ticket);
    orders.removeIf(order -> order.ticket() == ticket);
  }

  @Override
  public void linkDown(NodeAddress node, ElectionInput.LinkLost loss) {
    inbox.add(
        () -> {
          coreLinks.remove(node);
          step(new CoreInput.LinkDown(new Target.Redis(name, node), loss.reason(), loss.sign()));
        });
  }

  private void linkUp(NodeAddress node) {
    links
        .carrier(node)
        .map(LeaderLink::seizure)
        .ifPresent(
            seizure ->
                inbox.add(
                    () -> {
                      if (watched.contains(node) && coreLinks.put(node, seizure) != seizure) {
                        step(new CoreInput.LinkUp(new Target.Redis(name, node)));
                      }
                    }));
  }

  @Override
  public void resign(String reason) {
    resignation = resignation.isEmpty() ? reason : resignation;
  }

  /** Whether a Sentinel or voter subscribes on a member. */
  public boolean seesManager() {
    return links.subscribers(record.members()).anyMatch(ElectionChannels::showsManager);
  }

  /** Does all work that is due. */
  public void advance() {
    if (context.isDue(tickDueAt() - SentinelCore.TICK_MILLIS + STALL_MILLIS)) {
      resign(
          record == committed
              ? "this JVM was paused"
              : "too few nodes have stored a change in time");
    } else if (!current().members().hasMajority(links.responsive())) {
      resign(links.whyNoMajority());
    }
    orders.forEach(order -> context.awaits(order.order()));
    feedNodes();
    boolean more = true;
    while (more && resignation.isEmpty()) {
      more = workOnce();
    }
    if (resignation.isEmpty()) {
      Set<NodeAddress> nodes = current().members().all();
      nodes.addAll(watched);
      context.routes().use(current());
      links.keep(nodes);
      addresses.retain(nodes);
      announce();
    }
  }

  private boolean workOnce() {
    Members holders = current().members();
    if (unrepaired == null && (record != sent || record == committed)) {
      ElectionRecord labelled = labels.withNewMembers(record);
      record = record == committed && labelled != record ? labelled.next() : labelled;
    }
    sent = record;

    links.write(
        record, holders, committed != null && unrepaired == null && renamesMaster(committed));
    if (record != committed) {
      if (!links.isCommitted(record, holders)) {
        return false;
      }
      finishCommit();
    } else if (coreAwaitsOperator != context.awaitsSettle()) {
      coreAwaitsOperator = !coreAwaitsOperator; // The core could overwrite the chosen node first.
      step(new CoreInput.AwaitOperator(coreAwaitsOperator));
    } else if (coreIsPaused != (record.paused() || orders.stream().anyMatch(Leader::isPause))) {
      coreIsPaused = !coreIsPaused; // The command line must not exit in the middle of a failover.
      step(new CoreInput.Pause(coreIsPaused));
    } else if (links.beginJoins()) {
      record = record.next();
    } else if (context.now() >= nextTickAt()) {
      tickedAt = context.now();
      inbox.add(this::maintain);
      step(new CoreInput.Tick());
    } else if (coreAwaitsLeases && context.isDue(leasesEndAt)) {
      coreAwaitsLeases = false;
      step(new CoreInput.LeasesExpired(name));
    } else if (!inbox.isEmpty()) {
      inbox.remove().run();
    } else {
      context.isDue(nextTickAt()); // The steps above may have postponed it.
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
        tickets.isEmpty()
            && answers.isEmpty()
            && announcer.isSettled()
            && !record.members().isChanging();
    return idle ? tickDueAt() : tickedAt + SentinelCore.TICK_MILLIS;
  }

  /** A promoted node saves the record again if its host name becomes known after the promotion. */
  private boolean renamesMaster(ElectionRecord before) {
    return !before.master().equals(record.master())
        || before != record
            && record.group().configEpoch() > 0
            && record.group().nodes().names().containsValue(record.master())
            && !before.group().nodes().names().containsValue(record.master());
  }

  /** Commits the last state of a step before any of its actions, also before a new topology. */
  private void step(CoreInput input) {
    ElectionRecord next = record;
    if (input instanceof CoreInput.Detached detached) { // A second promotion may follow.
      InfoReport.Data data = detached.info().data();
      next = next.with(new Promotion(data.history(), data.former(), data.formerUntil()));
    }
    awaitingCommit = core.step(input, context.now());
    for (CoreAction action : awaitingCommit) {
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
    announcer.noteStep(input, awaitingCommit);
    if (next.equals(record)) {
      carryOutActions();
    } else {
      record = labels.fit(next.next());
    }
  }

  private void finishCommit() {
    ElectionRecord before = committed;
    committed = record;
    if (unrepaired != null) {
      resign("it has corrected the addresses of the nodes to " + record.members().all());
      return;
    } else if (before == null) {
      leasesEndAt = context.now() + inheritedLeaseMillis + LEASE_MARGIN_MILLIS;
      context.log(
          CoreAction.Level.NOTICE,
          "This client now leads node election for '%s' (term %d, nodes %s)"
              .formatted(name, record.term(), record.members().all()));
    } else if (before.members().isChanging() && !record.members().isChanging()) {
      links.release(before.members(), record.members());
      context.log(
          CoreAction.Level.NOTICE, "The nodes of node election are now " + record.members().all());
    } else if (before.copies() != record.copies()) {
      resign("'copies' has changed to " + record.copies()); // The next core starts with it.
    }
    if (record.suspect() && (before == null || !before.suspect())) {
      leasesEndAt =
          Math.max(leasesEndAt, context.now() + record.leaseMillis() + LEASE_MARGIN_MILLIS);
    }
    for (NodeAddress node : links.finishJoins()) {
      addresses.joined(links.seizure(node));
      linkUp(node);
    }
    if (before != null && !record.suspect() && !before.group().equals(record.group())) {
      announcer.refresh(); // Health must show at once that a new replica has not caught up.
    }
    carryOutActions(); // A new master and the refreshed readiness share one heartbeat.
  }

  /** The clients hear of a new master before the commands that follow it occupy the nodes. */
  private void carryOutActions() {
    for (CoreAction action : awaitingCommit) {
      if (!(action instanceof CoreAction.PublishTopology topology)) {
        carryOut(action);
      } else if (announcer.change(topology)) {
        announce();
      }
    }
    awaitingCommit = List.of();
  }

  private void carryOut(CoreAction action) {
    if (action instanceof CoreAction.SayHello) {
      return; // A Sentinel would count this monitor as a peer, and need a larger majority.
    }
    if (action instanceof CoreAction.ToLink command) {
      NodeAddress node = command.target().address();
      links
          .carrier(node)
          .filter(link -> link.seizure == coreLinks.get(node))
          .ifPresent(link -> addresses.execute(command, link));
    } else if (action instanceof CoreAction.OpenLink open) {
      watched.add(open.target().address());
      announcer.awaitNode(open.target().address());
      linkUp(open.target().address());
      feedSubscription(open.target().address());
    } else if (action instanceof CoreAction.Dial dial) {
      context.emit(new ElectionAction.Dial(dial, context.route(dial.target().address())));
    } else if (action instanceof CoreAction.CloseLink close) {
      watched.remove(close.target().address());
      coreLinks.remove(close.target().address());
    } else if (action instanceof CoreAction.CutLink cut
        && record.group().nodes().names().containsKey(cut.target().address())) {
      links
          .carrier(cut.target().address())
          .ifPresent(link -> link.seizure().channel.fail("its host name may have moved"));
    } else if (action instanceof CoreAction.YieldLeadership) {
      yieldOrReconnect();
    } else if (action instanceof CoreAction.AnswerOperator answer) {
      if (tickets.remove(answer.ticket())) {
        answers.add(answer);
        if (answer.result() instanceof OrderResult.Done) {
          context.orderDone();
        }
      }
    } else if (action instanceof CoreAction.Report
        || action instanceof CoreAction.Note
        || action instanceof CoreAction.CalledDown
        || action instanceof CoreAction.Discarded) {
      context.tell(action);
    }
  }

  /** The master works, so the fault is in this client or in its connection. */
  private void yieldOrReconnect() {
    if (context.subscription(context.route(record.master())) != IdleConnection.OPEN) {
      // This client cannot tell a lost host from a busy master until it reaches the master again.
      context.noteSubscription(context.route(record.master()), IdleConnection.UNKNOWN);
      feedSubscription(record.master());
    }
    if (announcer.participants() > 1) {
      yields = true;
      resign("the replicas reach the master and this client does not");
    } else {
      links
          .carrier(record.master())
          .map(link -> link.seizure().channel)
          .filter(channel -> channel.waitingMillis() > 0)
          .ifPresent(channel -> channel.fail("no reply, although the replicas reach it"));
    }
  }

  private void announce() {
    ElectionRecord stored = committed;
    if (stored != null) {
      announcer.announceIfDue(
          stored,
          record != stored,
          core.masterSilence(name),
          links,
          () ->
              core.view(context.now())
                  .master(name)
                  .map(CoreView.Master::readiness)
                  .orElse(Readiness.FULL));
    }
  }

  /** Makes at most one change that no input has asked for. */
  private void maintain() {
    if (links
        .carrier(record.master())
        .filter(link -> link.seizure().channel.outstanding() > 0)
        .isEmpty()) {
      answers.forEach(context::tell);
      answers.clear();
    }
    Members members = record.members();
    if (members.isChanging()) {
      record = record.with(Members.of(members.next())).next();
    } else if (!orders.isEmpty() && orders.getFirst().order() instanceof Order.Pause pause) {
      storePause(pause.paused());
    } else if (announcer.isReadyForOrders() && !orders.isEmpty()) {
      ElectionInput.Operator order = orders.remove();
      step(new CoreInput.Operator(order.ticket(), withRecordedAddress(order.order())));
    } else if (announcer.isSettled() && !record.suspect() && tickets.isEmpty()) {
      maintainGroup();
    }
  }

  private static boolean isPause(ElectionInput.Operator order) {
    return order.order() instanceof Order.Pause;
  }

  /** Commits and saves the change, and then leaves the group to a leader that keeps running. */
  private void storePause(boolean paused) {
    if (record.paused() != paused) {
      record = labels.fit(record.withPaused(paused).next());
      return;
    }
    labels.save(record);
    // The previous leader's client needs a new topology, because it has lost its connections.
    if (links.areIdle() && announcer.isSettled() || context.now() - pauseOrderedAt >= SAVE_MILLIS) {
      carryOut(new CoreAction.AnswerOperator(orders.remove().ticket(), new OrderResult.Done()));
      yields = true;
      resign("it has " + (paused ? "paused" : "resumed") + " failovers");
    }
  }

  private Order withRecordedAddress(Order order) {
    UnaryOperator<NodeAddress> recorded =
        given -> {
          NodeAddress route = context.asRoute(given);
          return context.addressOf(route).equals(route) ? given : context.addressOf(route);
        };
    if (order instanceof Order.Switchover switchover) {
      return new Order.Switchover(name, switchover.to().map(recorded));
    }
    return order instanceof Order.Settle settle
        ? new Order.Settle(name, recorded.apply(settle.node()))
        : order;
  }

  /** The labels and the addresses change only while the recorded master is in use. */
  private void maintainIdentities() {
    ElectionRecord labelled = labels.update(record);
    if (!labelled.labels().equals(record.labels())) {
      record = labelled.next();
      return;
    }
    labels.save(record);
    Map<NodeAddress, NodeAddress> repairs = addresses.repairs(record, links.responsive());
    if (!repairs.isEmpty()) {
      unrepaired = record;
      record = labels.fit(AddressRepair.apply(record, repairs).next());
    }
  }

  private void maintainGroup() {
    links.compareKeyspaceEvents(record);
    List<NodeReport> responsive = links.responsive();
    Set<NodeAddress> configured = context.configured(record);
    Members target =
        new Members(
            record.members().current(),
            membership.target(record, responsive, configured, context.now()));
    int copies =
        IntStream.concat(
                IntStream.of(context.settings().copies()),
                links.subscribers(record.members()).flatMapToInt(ElectionChannels::wantedCopies))
            .map(record::copiesFor)
            .reduce(0, Math::max);
    copiesWantedAt = copies >= record.copies() ? context.now() : copiesWantedAt;
    if (target.isChanging() && target.hasMajority(responsive)) {
      record = labels.fit(record.with(target).next());
    } else if (copies > record.copies() && isMasterHealthy()
        || context.now() - copiesWantedAt >= LOWER_COPIES_MILLIS) {
      record = record.withCopies(copies).next();
    } else if (membership.shouldForgetReplicas(record, configured, context.now())
        && isMasterHealthy()) {
      membership.forgotReplicas(context.now());
      announcer.unsettle(record);
      step(new CoreInput.Operator(OWN_TICKET, new Order.Reset(List.of(name))));
    } else if (record.confirmed() && isMasterHealthy()) {
      maintainIdentities();
    }
  }

  private boolean isMasterHealthy() {
    return links
            .carrier(record.master())
            .filter(link -> link.seizure().report().runId().equals(record.masterRunId()))
            .isPresent()
        && core.view(context.now()).master(name).filter(m -> m.failoverState() == null).isPresent();
  }

  /** Closes the connections, and answers the commands that have not finished. */
  public void close() {
    links.close();
    answers.forEach(context::tell);
    String text = "ABORTED this client has lost the lead, because " + resignation;
    tickets.forEach(
        ticket ->
            context.tell(new CoreAction.AnswerOperator(ticket, new OrderResult.Refused(text))));
  }
}
