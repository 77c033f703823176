package io.github.jedisfailover.internal.discovery.observer;

import io.github.jedisfailover.config.FailoverConfig;
import io.github.jedisfailover.internal.base.runtime.DaemonThreads;
import io.github.jedisfailover.internal.base.runtime.Entropy;
import io.github.jedisfailover.internal.base.runtime.Log;
import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.base.runtime.SwitchoverNotice;
import io.github.jedisfailover.internal.base.text.AvoidReason;
import io.github.jedisfailover.internal.discovery.Opinions;
import io.github.jedisfailover.internal.discovery.RemoteMonitors;
import io.github.jedisfailover.internal.discovery.SwitchoverSource;
import io.github.jedisfailover.internal.discovery.lease.VoterLease;
import io.github.jedisfailover.internal.discovery.observer.voter.VoterAccess;
import io.github.jedisfailover.internal.discovery.observer.voter.VoterChoice;
import io.github.jedisfailover.internal.discovery.observer.voter.VoterEvents;
import io.github.jedisfailover.internal.discovery.observer.voter.VoterOrders;
import io.github.jedisfailover.topology.MasterLease;
import io.github.jedisfailover.topology.MasterProcess;
import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.TopologySnapshot;
import io.github.jedisfailover.topology.WritePromise;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Snapshots for a JVM that is no voter. It listens to two of the voters; what they announce it asks
 * them about, and a master of a later epoch is offered as soon as the node itself has said that it
 * is one. Now and then it asks voters without being told to, over connections that do not stay.
 */
public final class ObserverSource implements SwitchoverSource {
  private static final long RESTART_MILLIS = 1_000;

  private static final Log log = Log.of(ObserverSource.class);
  private static final int SUBSCRIPTIONS = 2;

  private final DaemonThreads threads;
  private final LastUnreachableNode silence;
  private final RoleCheck roles;
  private final SuccessorCheck succession;
  private final VoterOrders orders;
  private final Agenda agenda;
  private final MasterVerification pursuit;
  private final VoterPolls polls;
  private final ObserverRounds rounds;
  private final ObserverOpinions opinions;
  private final VoterLease lease;
  private final RemoteMonitors monitors;
  private final SwitchoverNotice notice;
  private final List<VoterEvents> events = new ArrayList<>();

  public ObserverSource(FailoverConfig group, Voters asked, MonotonicClock clock) {
    List<NodeAddress> voters = Entropy.shuffled(asked.addresses());
    VoterAccess access = asked.access(group.masterName());
    monitors = new RemoteMonitors(asked.addresses(), asked.login(), asked.embedded());
    threads = new DaemonThreads(group.clientName());
    silence = new LastUnreachableNode(clock);
    roles = new RoleCheck(group.clientConfig(), silence);
    orders = new VoterOrders(voters, access);
    agenda = new Agenda(clock);
    opinions = new ObserverOpinions(voters, clock);
    polls = new VoterPolls(group.clientName(), voters, access, this::heard);
    succession = new SuccessorCheck(group.clientConfig(), silence);
    ObserverBelief belief = new ObserverBelief(voters.size(), clock);
    pursuit = new MasterVerification(group.clientName(), belief, roles, succession, agenda);
    ElectionWatch elections =
        new ElectionWatch(
            pursuit, succession, voters, access, group.clientConfig(), threads, clock);
    notice = new SwitchoverNotice(clock);
    VoterChoice seats = new VoterChoice(voters);
    for (int i = 0; i < Math.min(SUBSCRIPTIONS, voters.size()); i++) {
      events.add(new VoterEvents(access, seats, clock, elections, notice));
    }
    lease = new VoterLease(group.clientName(), access.leaseVoters(voters), clock);
    rounds = new ObserverRounds(group, voters.size(), polls, events, pursuit, agenda, clock);
  }

  @Override
  public void start(Consumer<TopologySnapshot> sink) {
    pursuit.offerTo(lease.before(sink));
    for (int i = 0; i < events.size(); i++) {
      threads.startLasting("voter-events-" + (i + 1), events.get(i));
    }
    threads.startLasting("observe", this::observe);
  }

  /** A voter that is unreachable drops our subscription, and cannot tell us that it has. */
  private void heard(VoterPolls.Word word) {
    opinions.told(word);
    if (word.silent()) {
      events.forEach(e -> e.leave(word.voter()));
    }
  }

  private void observe() {
    try {
      agenda.askAll(0, RESTART_MILLIS); // After a restart, no further round may be scheduled.
      Optional<Agenda.Task> task = agenda.await();
      while (task.isPresent()) {
        try {
          rounds.run(task.get());
        } catch (RuntimeException e) {
          rounds.rest(false);
          log.error("[{}] internal error while querying the monitors", threads.owner(), e);
        }
        task = agenda.await();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void hint(NodeAddress node) {
    rounds.hint(node);
  }

  @Override
  public String trouble(NodeAddress master) {
    return silence.describe(master);
  }

  @Override
  public RemoteMonitors monitors() {
    return monitors;
  }

  @Override
  public SwitchoverNotice switchoverNotice() {
    return notice;
  }

  @Override
  public MasterProcess masterProcess() {
    return pursuit.holding().process();
  }

  @Override
  public void requestCopiesWhile(BooleanSupplier condition) {
    lease.requestCopiesWhile(condition);
  }

  @Override
  public MasterLease lease() {
    return lease;
  }

  @Override
  public Map<NodeAddress, AvoidReason> avoidedReplicas() {
    return pursuit.holding().avoided();
  }

  @Override
  public Set<NodeAddress> uncountedReplicas() {
    return lease.uncountedReplicas();
  }

  @Override
  public WritePromise writePromise() {
    return lease.promise();
  }

  @Override
  public void awaitProcess() {
    rounds.awaitProcess();
  }

  @Override
  public Optional<String> switchover(Optional<NodeAddress> to, Duration limit) {
    return orders.switchover(to, limit);
  }

  @Override
  public Opinions opinions() {
    return opinions.now(pursuit.holding().verifiedMaster());
  }

  @Override
  public List<String> threadProblems() {
    return Stream.concat(threads.problems().stream(), lease.threadProblems().stream()).toList();
  }

  @Override
  public void close() {
    lease.close();
    agenda.close();
    polls.close();
    events.forEach(VoterEvents::close);
    roles.close();
    succession.close();
    orders.close();
    threads.close();
  }
}
