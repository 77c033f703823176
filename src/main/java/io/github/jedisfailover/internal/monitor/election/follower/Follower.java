package io.github.jedisfailover.internal.monitor.election.follower;

import io.github.jedisfailover.internal.base.text.AvoidReason;
import io.github.jedisfailover.internal.monitor.core.decision.MasterTable;
import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.Hello;
import io.github.jedisfailover.internal.monitor.core.message.InfoReport;
import io.github.jedisfailover.internal.monitor.core.message.JudgedErrors;
import io.github.jedisfailover.internal.monitor.election.context.Context;
import io.github.jedisfailover.internal.monitor.election.context.MasterAge;
import io.github.jedisfailover.internal.monitor.election.identity.NodeMap;
import io.github.jedisfailover.internal.monitor.election.managers.ManagerCheck;
import io.github.jedisfailover.internal.monitor.election.managers.OtherManagers;
import io.github.jedisfailover.internal.monitor.election.register.ElectionRecord;
import io.github.jedisfailover.internal.monitor.election.register.Heartbeat;
import io.github.jedisfailover.internal.monitor.election.register.NodeReport;
import io.github.jedisfailover.internal.monitor.wire.InfoParser;
import io.github.jedisfailover.topology.MasterProcess;
import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.NodeRole;
import io.github.jedisfailover.topology.NodeView;
import io.github.jedisfailover.topology.TopologySnapshot;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Gives the client its topology: from heartbeats, and from surveys while there are none. */
@NullMarked
public final class Follower {
  /** Two heartbeats may be missed. */
  public static final long PATIENCE_MILLIS = 5 * Heartbeat.PERIOD_MILLIS / 2;

  /**
   * The expected time between the reactions of two participants. If it is much shorter than an
   * election on a busy machine, all participants stand and delay each other.
   */
  private static final long SPREAD_MILLIS = 40;

  private static final long MIN_SPREAD_MILLIS = 10;
  private static final long MAX_SPREAD_MILLIS = 5_000;

  /** A {@code monitor} process surveys before the applications, so it normally wins a vacancy. */
  private static final long STANDALONE_SPREAD_MILLIS = 4;

  /**
   * The nodes show the connections of a lost leader as active for up to three seconds. A {@code
   * monitor} process repeats its survey this often during that time, and later backs off.
   */
  private static final long STANDALONE_RETRY_MILLIS = 40;

  private static final long TAKEOVER_MILLIS = 4_000;

  /** For each rival, the leader has this long to react to a crashed node before any survey. */
  private static final long GRACE_MILLIS = 2;

  private static final long MAX_GRACE_MILLIS = 40;

  /** A change of the leader takes less, and does not affect the topology. */
  private static final long LEADERLESS_MILLIS = 2_000;

  private final HeartbeatSubscriptions subscriptions;
  private final AcknowledgerFeed acknowledgers;
  private final MasterSilence silence = new MasterSilence();
  private final MasterAge age = new MasterAge();
  private final SurveyAvoidance avoidance = new SurveyAvoidance();
  private final Context context;
  private final NodeAccess access;
  private final OtherManagers managers;
  private final Readers readers;
  private @Nullable ElectionRecord known;
  private @Nullable Heartbeat last;
  private @Nullable Survey survey;
  private CoreAction.PublishTopology published;

  /** The same topology as the client has it, with its routes. */
  private CoreAction.PublishTopology routed;

  private NodeMap routedWith;

  private boolean surveyNeeded;
  private boolean standalone;
  private int surveyedCopies;
  private String undisputed = "";
  private long undisputedSince;
  private long heardAt = Context.NEVER;
  private long surveyAt = Context.NEVER;

  /** Whether a survey has shown that the participant can use the nodes. */
  private boolean admitted;

  /** The master name in the heartbeats of this client's nodes, if it is not the configured one. */
  private String otherName = "";

  public Follower(Context context, NodeAccess access) {
    this.context = context;
    this.access = access;
    managers = context.managers();
    readers = new Readers(context);
    subscriptions = new HeartbeatSubscriptions(context, access);
    acknowledgers = new AcknowledgerFeed(context::emit);
    published =
        new CoreAction.PublishTopology(
            context.settings().name(), TopologySnapshot.UNKNOWN, MasterProcess.ANY, "");
    routed = published;
    routedWith = context.routes().map();
  }

  public HeartbeatSubscriptions subscriptions() {
    return subscriptions;
  }

  public String otherName() {
    return otherName;
  }

  /** For how many milliseconds this record's master has not answered the leaders. */
  public long masterSilence(ElectionRecord record) {
    return silence.millis(record, context.now());
  }

  public MasterAge masterAge() {
    return age;
  }

  /** The replicas that reads avoid, by their recorded addresses. */
  public Map<NodeAddress, AvoidReason> avoided() {
    return avoidance.verdicts();
  }

  /** The counters up to which the last leader has judged the errors of the replicas. */
  public Map<NodeAddress, JudgedErrors> judgedErrors() {
    return avoidance.judgedErrors();
  }

  /** Whether a leader is at work whose first heartbeat may name a replica that reads must avoid. */
  public boolean lacksVerdicts(Survey ended) {
    return last == null && !ended.isVacant() && SurveyAvoidance.mayMissVerdict(ended);
  }

  /** The last committed record that this participant has seen. */
  public @Nullable ElectionRecord known() {
    return known;
  }

  /**
   * The highest {@code copies} on any node since the last known commit. A client that reaches only
   * the master sees no commit, but must not continue with fewer copies than a failover relies on.
   */
  public int surveyedCopies() {
    return surveyedCopies;
  }

  /** The last heartbeat, unless the leader has been silent for long. */
  public Optional<Heartbeat> heartbeat() {
    return Optional.ofNullable(last).filter(any -> context.now() - heardAt < LEADERLESS_MILLIS);
  }

  /** The nodes that belong to the group, as far as this participant knows. */
  private Set<NodeAddress> members() {
    return known == null ? new TreeSet<>(context.seeds()) : known.members().all();
  }

  /** The master need not be a member. */
  private Set<NodeAddress> nodes() {
    Set<NodeAddress> nodes = members();
    nodes.addAll(context.seeds());
    Optional.ofNullable(known).ifPresent(record -> nodes.add(record.master()));
    return nodes;
  }

  private Set<NodeAddress> routes(Set<NodeAddress> nodes) {
    Set<NodeAddress> routes = new TreeSet<>();
    nodes.forEach(node -> context.route(node).ifPresent(routes::add));
    return routes;
  }

  /** Where this client looks for the nodes. */
  private Set<NodeAddress> routes() {
    Set<NodeAddress> routes = routes(nodes());
    routes.addAll(context.seedRoutes());
    return routes;
  }

  /** A hello message counts if a member delivers it and it concerns this group. */
  public void heard(NodeAddress from, Hello hello) {
    NodeAddress master = asRecorded(hello.master());
    boolean ours = hello.masterName().equals(context.settings().name()) || nodes().contains(master);
    if (ours && members().contains(from) && managers.heard(hello, master, context.now())) {
      surveyNow();
    }
  }

  /** A record can know a node by a forwarded port, while servers and Sentinels use its address. */
  private NodeAddress asRecorded(NodeAddress told) {
    NodeAddress node = context.asConfigured(told);
    NodeAddress alias = context.route(node).map(context::addressOf).orElse(node);
    return !nodes().contains(node) && nodes().contains(alias) ? alias : node;
  }

  /** Must follow each change of the record, of the time, or of what is known of other monitors. */
  public void judgeManagers() {
    if (managers.update(known, context.now()) && managers.arePresent(context.now())) {
      surveyIn(0);
    }
  }

  /** Whether other monitors manage the group, or may do so while no leader shows otherwise. */
  public boolean isManaged() {
    return heartbeat().isPresent()
        ? !managers.stance().allowsLeader()
        : !managers.stance().allowsElection();
  }

  private void poll(ManagerCheck check, ElectionRecord record) {
    for (NodeAddress node : check.poll(context.now())) {
      NodeAddress route = context.route(node).orElse(null);
      if (route != null && !readers.of(route).isBusy()) {
        readers
            .of(route)
            .channel
            .send(
                List.of(NodeReport.INFO),
                replies -> {
                  if (replies.get(0) instanceof String text) {
                    InfoReport info = InfoParser.parse(text);
                    NodeAddress upstream = info.masterAddress();
                    check.read(node, info, upstream == null ? null : asRecorded(upstream), record);
                  }
                });
      }
    }
    context.wakeBy(check.pollAt());
  }

  /** Returns whether the heartbeat is the newest one of this group. */
  public boolean heard(Heartbeat heartbeat) {
    ElectionRecord record = heartbeat.record();
    ElectionRecord before = known;
    boolean repeated =
        last != null
            && last.record().term() == record.term()
            && last.number() >= heartbeat.number();
    if (admitted
        && access.introducesGroup(record, before, heartbeat().isPresent(), context.routes())) {
      otherName =
          record.group().name().equals(context.settings().name()) ? "" : record.group().name();
      if (otherName.isEmpty()) {
        accept(heartbeat);
      }
      return otherName.isEmpty();
    } else if (!admitted
        || before == null
        || !before.groupId().equals(record.groupId())
        || repeated
        || ElectionRecord.AGE.compare(record, before) < 0) {
      return false;
    }
    accept(heartbeat);
    return true;
  }

  /** Whether the master and {@code copies} may be derived from the known record. */
  public boolean mayRelyOnRecord() {
    return access.reliesOnRecordWithoutLeader() || heartbeat().isPresent();
  }

  /** Takes a heartbeat that is known to be this group's. */
  public void accept(Heartbeat heartbeat) {
    known = heartbeat.record();
    context.routes().use(known);
    surveyedCopies = 0;
    last = heartbeat;
    silence.heard(heartbeat, context.now());
    age.note(heartbeat.record().group().configEpoch(), context.now());
    access
        .settingsWarning(heartbeat, context.now())
        .ifPresent(text -> context.log(CoreAction.Level.WARNING, text));
    heardAt = context.now();
    acknowledgers.informed(heardAt);
    judgeManagers();
    if (isManaged()) {
      return;
    }
    managers.succeeded(context.now());
    survey = surveyNeeded ? survey : null;
    surveyAt = context.now() + PATIENCE_MILLIS + spread();
    if (heartbeat.announcesSwitchover()) {
      context.tell(
          new CoreAction.AnnounceSwitchover(known.group().name(), known.group().configEpoch()));
    }
    CoreAction.PublishTopology topology = heartbeat.topology();
    if (topology != null) {
      avoidance.heard(topology, heartbeat.judgedErrors(), context.now());
      publish(topology);
    }
    subscriptions.replaceSilent(heartbeat.record());
    if (survey == null && !managers.arePresent(context.now())) {
      readers.close();
    }
  }

  /** The number of participants other than this one and the leader. */
  private long rivals() {
    return last == null ? 0 : Math.max(0, last.participants() - 2);
  }

  /** Only the time of a survey changes. A leader that is at work keeps the lead. */
  public void shortenDelays() {
    standalone = true;
  }

  private long spread() {
    long shared =
        MIN_SPREAD_MILLIS + Math.min(MAX_SPREAD_MILLIS / SPREAD_MILLIS, rivals()) * SPREAD_MILLIS;
    return context.randomBelow(standalone ? STANDALONE_SPREAD_MILLIS : shared);
  }

  /**
   * Repeats a {@code monitor} process's survey soon, while the nodes show a leader that is not
   * heard. That is no failed attempt, so it does not increase the backoff.
   *
   * @return false if the usual backoff applies
   */
  public boolean pollVacancy() {
    boolean urgent = standalone && context.now() - heardAt < TAKEOVER_MILLIS;
    if (urgent) {
      surveyIn(STANDALONE_RETRY_MILLIS / 2 + context.randomBelow(STANDALONE_RETRY_MILLIS / 2));
    }
    return urgent;
  }

  /** Surveys the nodes after this time and a random delay, unless a heartbeat arrives first. */
  public void surveyIn(long millis) {
    surveyAt = Math.min(surveyAt, context.now() + millis + spread());
    context.wakeBy(surveyAt); // The current step may not check the time again.
  }

  /**
   * The leader may have failed together with the node. Otherwise it soon announces a new master,
   * which takes longer with more clients, and surveys would only delay that.
   */
  public void subscriptionLost() {
    surveyIn(Math.min(MAX_GRACE_MILLIS / GRACE_MILLIS, rivals()) * GRACE_MILLIS);
  }

  /** An operator's command needs a survey although a leader is at work. */
  public void needsSurvey(boolean needed) {
    surveyNeeded = needed;
  }

  public void surveyNow() {
    surveyAt = context.now();
  }

  /** Maintains the subscriptions and the acknowledgers, whichever role the participant has. */
  public void advance() {
    subscriptions.ask(heartbeat().filter(h -> !h.record().savesAttached()).isPresent());
    subscriptions.keep(routes());
    if (routedWith != context.routes().map() && !published.snapshot().nodes().isEmpty()) {
      publish(published);
    }
    updateAcknowledgers();
    ElectionRecord record = known;
    if (record != null) {
      managers.check().filter(c -> context.isDue(c.pollAt())).ifPresent(c -> poll(c, record));
    }
  }

  private void updateAcknowledgers() {
    acknowledgers.update(
        isManaged()
            ? null
            : new AcknowledgerRule(
                known,
                published.snapshot(),
                context.routes().map(),
                context.wish(),
                surveyedCopies,
                heartbeat().isPresent(),
                mayRelyOnRecord()),
        managers.arePresent(context.now()));
  }

  /**
   * Runs the surveys of a participant that neither leads nor stands. Returns one that has ended.
   */
  public Optional<Survey> survey() {
    if (survey != null && known == null && !context.seedRoutes().containsAll(survey.seeds)) {
      survey = null; // Without a record, nothing would identify a stranger at a former address.
      surveyNow();
    }
    if (survey == null && context.isDue(surveyAt)) {
      Set<NodeAddress> nodes = routes();
      Optional.ofNullable(managers.latest())
          .flatMap(hello -> context.route(context.asConfigured(hello.master())))
          .ifPresent(nodes::add);
      survey = new Survey(context, access, readers, nodes, known, !admitted);
      surveyAt = Long.MAX_VALUE;
    }
    Survey running = survey;
    if (running == null || !running.advance(node -> !admitted && subscriptions.isAwaited(node))) {
      return Optional.empty();
    }
    survey = null;
    running.conclude(subscriptions, heardAt < running.startedAt() ? null : known);
    silence.answered(running.reports.keySet());
    avoidance.read(running, context.now());
    if (!running.reports.isEmpty()) {
      acknowledgers.informed(running.startedAt());
    }
    surveyedCopies =
        Math.max(
            surveyedCopies, running.registers().newest().map(ElectionRecord::copies).orElse(0));
    // A committed record counts even if it is older, which shows that all registers were lost.
    new SurveyTopology(context, access, running)
        .committed(known)
        .filter(any -> heardAt < running.startedAt())
        .ifPresent(
            record -> {
              if (known != null && record.term() > known.term()) {
                managers.succeeded(context.now());
              }
              last =
                  last != null
                          && last.record().groupId().equals(record.groupId())
                          && last.record().term() <= record.term()
                      ? last
                      : null;
              known = record;
              surveyedCopies = 0;
              subscriptions.replaceSilent(record);
            });
    if (running.showsManagerOn(members())) {
      managers.seen(context.now());
    }
    judgeManagers();
    return Optional.of(running);
  }

  /** Drops the survey, and repeats the subscriptions and the topology. */
  public void restart() {
    survey = null;
    subscriptions.repeat();
    acknowledgers.repeat();
    if (!published.snapshot().nodes().isEmpty()) {
      publish(published);
    }
    context.tell(routed);
  }

  public void admit() {
    admitted = true;
  }

  /** Gives the client what the survey shows, unless a leader has told it more. */
  public void show(Survey ended) {
    SurveyTopology topology = new SurveyTopology(context, access, ended);
    topology
        .choose(published, known, managers, heartbeat().isPresent())
        .map(next -> topology.withBusyReplicas(next, published))
        .map(avoidance::addTo)
        .ifPresent(this::publish);
    if (known == null && !managers.chooseMaster()) {
      noteUseWithoutLeader(
          topology.undisputedMaster().filter(published.process().runIds()::contains).orElse(""));
    }
  }

  /** Voters wait as long for a missing node before they accept a master. */
  private void noteUseWithoutLeader(String runId) {
    if (!undisputed.isEmpty()
        && context.now() - undisputedSince >= MasterTable.MEMBER_WAIT_MILLIS) {
      context.noteUseWithoutLeader(undisputed);
    }
    undisputedSince = runId.equals(undisputed) ? undisputedSince : context.now();
    undisputed = runId;
  }

  /** The client orders snapshots by their version, which therefore never decreases here. */
  private void publish(CoreAction.PublishTopology next) {
    published = next;
    routedWith = context.routes().map();
    updateAcknowledgers();
    TopologySnapshot before = routed.snapshot();
    List<NodeView> nodes = withRoutes(next.snapshot());
    long epoch = Math.max(before.version().configEpoch(), next.snapshot().version().configEpoch());
    Map<NodeAddress, AvoidReason> avoided = avoidedRoutes(next.avoided());
    boolean same =
        epoch == before.version().configEpoch()
            && next.process().equals(routed.process())
            && avoided.equals(routed.avoided())
            && Set.copyOf(nodes).equals(Set.copyOf(before.nodes()));
    if (same && next.trouble().equals(routed.trouble())) {
      return;
    }
    TopologySnapshot snapshot =
        same
            ? before
            : new TopologySnapshot(
                new TopologySnapshot.Version(epoch, before.version().sequence() + 1), nodes);
    routed =
        new CoreAction.PublishTopology(
            next.masterName(), snapshot, next.process(), next.trouble(), avoided);
    context.tell(routed);
  }

  /** A hidden replica serves the clients that have it in their {@code nodes}. */
  private Map<NodeAddress, AvoidReason> avoidedRoutes(Map<NodeAddress, AvoidReason> verdicts) {
    Map<NodeAddress, AvoidReason> avoided = new HashMap<>();
    verdicts.forEach(
        (node, reason) ->
            routedWith
                .route(node)
                .filter(route -> reason.isFault() || !context.seedRoutes().contains(route))
                .ifPresent(route -> avoided.put(route, reason)));
    return avoided;
  }

  /** Each route appears once, and the master keeps its own. */
  private List<NodeView> withRoutes(TopologySnapshot snapshot) {
    if (routedWith.routes().isEmpty()) {
      return snapshot.nodes();
    }
    Set<NodeAddress> used = new HashSet<>();
    return snapshot.nodes().stream()
        .filter(n -> n.role() == NodeRole.MASTER || routedWith.route(n.address()).isPresent())
        .sorted(
            Comparator.comparing((NodeView n) -> n.role() != NodeRole.MASTER)
                .thenComparing(n -> !n.fitForReads()))
        .map(
            n ->
                new NodeView(
                    routedWith.dialAddress(n.address()),
                    n.role(),
                    n.reachable(),
                    n.linkUp(),
                    n.syncing()))
        .filter(n -> used.add(n.address()) || n.role() == NodeRole.MASTER)
        .toList();
  }
}
