package io.github.jedisfailover.internal.discovery.embedded;

import io.github.jedisfailover.config.FailoverConfig;
import io.github.jedisfailover.config.MonitorConfig;
import io.github.jedisfailover.internal.base.connection.VoterLogin;
import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.base.runtime.SwitchoverNotice;
import io.github.jedisfailover.internal.base.text.AvoidReason;
import io.github.jedisfailover.internal.discovery.Opinions;
import io.github.jedisfailover.internal.discovery.SwitchoverSource;
import io.github.jedisfailover.internal.discovery.lease.LeaseVoter;
import io.github.jedisfailover.internal.discovery.lease.RemoteVoter;
import io.github.jedisfailover.internal.discovery.lease.VoterLease;
import io.github.jedisfailover.internal.monitor.embedded.MonitorRuntime;
import io.github.jedisfailover.topology.MasterLease;
import io.github.jedisfailover.topology.MasterProcess;
import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.TopologySnapshot;
import io.github.jedisfailover.topology.WritePromise;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;
import redis.clients.jedis.JedisClientConfig;

/** Snapshots from a voter in this JVM, its own or a shared one. */
public final class EmbeddedSource implements SwitchoverSource {
  private static final Runnable NOTHING = () -> {};

  private final MonitorRuntime runtime;
  private final FailoverConfig group;
  private final MonitorConfig settings;
  private final boolean owned;
  private final VoterLease lease;
  private final AtomicReference<Runnable> unsubscribe = new AtomicReference<>(NOTHING);

  /**
   * @param owned whether the runtime starts and closes with this source
   */
  public EmbeddedSource(
      MonitorRuntime runtime, FailoverConfig group, MonitorConfig settings, boolean owned) {
    this.runtime = runtime;
    this.group = group;
    this.settings = settings;
    this.owned = owned;
    JedisClientConfig login = VoterLogin.of(settings).build();
    this.lease =
        new VoterLease(
            group.clientName(),
            settings.voters().stream().map(v -> fellow(v, login)).toList(),
            MonotonicClock.SYSTEM);
  }

  private LeaseVoter fellow(NodeAddress voter, JedisClientConfig login) {
    LeaseVoter remote = new RemoteVoter(voter, group.masterName(), login);
    return new EmbeddedLeaseVoter(voter, runtime, group.masterName(), remote);
  }

  @Override
  public void start(Consumer<TopologySnapshot> sink) {
    if (owned) {
      runtime.start();
    }
    runtime.watch(group, settings);
    unsubscribe.set(runtime.subscribe(group.masterName(), lease.before(sink)));
  }

  @Override
  public SwitchoverNotice switchoverNotice() {
    return runtime.switchoverNotice(group.masterName());
  }

  @Override
  public MasterProcess masterProcess() {
    return runtime.masterProcess(group.masterName());
  }

  @Override
  public Map<NodeAddress, AvoidReason> avoidedReplicas() {
    return runtime.avoidedReplicas(group.masterName());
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
  public Optional<MonitorConfig> monitorConfig() {
    return Optional.of(settings);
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
  public String trouble(NodeAddress master) {
    return runtime.trouble(group.masterName());
  }

  @Override
  public void hint(NodeAddress node) {
    runtime.hint(group.masterName(), node);
  }

  @Override
  public void nodes(List<NodeAddress> nodes) {
    runtime.nodes(group.masterName(), nodes);
  }

  @Override
  public Optional<String> switchover(Optional<NodeAddress> to, Duration limit) {
    return runtime.switchover(group.masterName(), to, limit);
  }

  @Override
  public Opinions opinions() {
    return EmbeddedOpinions.of(
        runtime.me(), group.masterName(), runtime.glimpse(), runtime.diskTrouble());
  }

  @Override
  public List<String> threadProblems() {
    return Stream.concat(runtime.threadProblems().stream(), lease.threadProblems().stream())
        .toList();
  }

  @Override
  public void withdraw() {
    if (owned) {
      runtime.close();
    }
  }

  @Override
  public void close() {
    unsubscribe.getAndSet(NOTHING).run();
    lease.close();
    if (owned) {
      runtime.close();
    }
  }
}
