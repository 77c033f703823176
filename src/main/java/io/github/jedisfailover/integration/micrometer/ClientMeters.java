package io.github.jedisfailover.integration.micrometer;

import static io.github.jedisfailover.topology.NodeRole.MASTER;
import static io.github.jedisfailover.topology.NodeRole.REPLICA;

import io.github.jedisfailover.internal.base.meters.FailoverMeter;
import io.github.jedisfailover.metrics.CallObserver;
import io.github.jedisfailover.metrics.ClientFigures;
import io.github.jedisfailover.metrics.PoolFigures;
import io.github.jedisfailover.metrics.PoolMetrics;
import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.NodeRole;
import io.github.jedisfailover.topology.NodeView;
import io.github.jedisfailover.topology.TopologySnapshot;
import io.micrometer.core.instrument.Meter;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** The meters of one client. Thread-safe. */
final class ClientMeters extends MonitorMeters {
  /** From the first scrape on, so that the first one that is counted shows as a rate. */
  private static final List<String> CATEGORIES =
      List.of(
          "read",
          "last-write-wins",
          "checked",
          "blocking-pop",
          "accumulates",
          "never",
          "pipeline",
          "transaction",
          "borrow");

  private final Meters meters;
  private final ClientFigures figures;
  private final MicrometerFailoverMetrics.Builder options;
  private NodeAddress master; // of the events' thread; null before the first
  private final Map<String, PoolMeters> pools = new ConcurrentHashMap<>();
  private final Map<NodeAddress, List<Meter>> lags = new ConcurrentHashMap<>();

  ClientMeters(Meters meters, ClientFigures figures, MicrometerFailoverMetrics.Builder options) {
    super(meters);
    this.meters = meters;
    this.figures = figures;
    this.options = options;
    for (FailoverMeter meter : FailoverMeter.values()) {
      if (meter.hasFigure()) {
        meters.gauge(meter, () -> meter.figure(figures));
      } else if (meter.tags().isEmpty()) {
        meters.fromZero(meter);
      }
    }
    CATEGORIES.forEach(this::countFromZero);
    nodes();
  }

  private void countFromZero(String category) {
    meters.fromZero(FailoverMeter.REFUSED, category);
    meters.fromZero(FailoverMeter.UNKNOWN, category);
    meters.fromZero(FailoverMeter.RETRIED, category, "not-sent");
  }

  private void nodes() {
    meters.gauge(FailoverMeter.NODES, () -> nodes(MASTER, true), "master", "up");
    meters.gauge(FailoverMeter.NODES, () -> nodes(MASTER, false), "master", "down");
    meters.gauge(FailoverMeter.NODES, () -> nodes(REPLICA, true), "replica", "up");
    meters.gauge(FailoverMeter.NODES, () -> nodes(REPLICA, false), "replica", "down");
  }

  private long nodes(NodeRole role, boolean up) {
    return figures.topology().nodes().stream()
        .filter(n -> n.role() == role && n.fitForReads() == up)
        .count();
  }

  /** Brings pools and replicas in step with what there is now, which may be later news. */
  @Override
  public void topologyChanged(TopologySnapshot before, TopologySnapshot after) {
    after.master().map(NodeView::address).ifPresent(this::countSwitch);
    Set<String> names = poolNames();
    names.forEach(this::pool);
    pools.keySet().stream().filter(n -> !names.contains(n)).toList().forEach(this::removePool);
    Set<NodeAddress> replicas =
        figures.topology().replicas().stream().map(NodeView::address).collect(Collectors.toSet());
    replicas.forEach(r -> lags.computeIfAbsent(r, this::lag));
    figures
        .topology()
        .nodes()
        .forEach(n -> meters.fromZero(FailoverMeter.CONNECTIONS_CUT, n.address().toString()));
    lags.keySet().stream().filter(r -> !replicas.contains(r)).toList().forEach(this::removeLag);
  }

  /** Also if no master was known in between. */
  private void countSwitch(NodeAddress now) {
    if (master != null && !master.equals(now)) {
      meters.measured(FailoverMeter.SWITCHES, 1);
    }
    master = now;
  }

  private Set<String> poolNames() {
    return figures.pools().stream().map(PoolFigures::pool).collect(Collectors.toSet());
  }

  /** A pool of the name may begin at this moment, and be given what is being removed. */
  private void removePool(String name) {
    PoolMeters gone = pools.get(name);
    gone.remove();
    pools.remove(name, gone);
    if (poolNames().contains(name) && pools.putIfAbsent(name, gone) == null) {
      gone.register();
    }
  }

  private List<Meter> lag(NodeAddress replica) {
    return List.of(
        meters.gauge(FailoverMeter.LAG, () -> lagSeconds(replica), replica.toString()),
        meters.gauge(FailoverMeter.LAG_BYTES, () -> lagBytes(replica), replica.toString()));
  }

  private double lagSeconds(NodeAddress replica) {
    measureLag();
    return figures.lag(replica).map(FailoverMeter::seconds).orElse(Double.NaN);
  }

  private double lagBytes(NodeAddress replica) {
    measureLag();
    var bytes = figures.lagBytes(replica);
    return bytes.isPresent() ? bytes.getAsLong() : Double.NaN;
  }

  /** Whoever reads the gauge wants to know: without a reader nothing is measured. */
  private void measureLag() {
    if (!options.lagEvery().isZero()) {
      figures.measureLag(options.lagEvery());
    }
  }

  private void removeLag(NodeAddress replica) {
    List<Meter> gone = lags.remove(replica);
    if (gone != null) {
      gone.forEach(meters::remove);
    }
  }

  @Override
  public PoolMetrics pool(String name) {
    PoolMeters pool = pools.get(name);
    if (pool == null) { // not computed under the map's lock: that calls the registry
      PoolMeters made = new PoolMeters(meters, name, figures);
      PoolMeters other = pools.putIfAbsent(name, made);
      pool = other == null ? made : other;
    }
    return options.poolTimes() ? pool : PoolMetrics.NONE;
  }

  @Override
  public CallObserver calls() {
    return options.commandDurations() ? new CallMeters(meters) : CallObserver.NONE;
  }

  @Override
  public void retried(String reason, String category) {
    meters.measured(FailoverMeter.RETRIED, 1, category, reason);
  }

  @Override
  public void refused(String category) {
    meters.measured(FailoverMeter.REFUSED, 1, category);
  }

  @Override
  public void outcomeUnknown(String category) {
    meters.measured(FailoverMeter.UNKNOWN, 1, category);
  }

  @Override
  public void parked(long nanos) {
    meters.measured(FailoverMeter.WAITED, nanos);
  }

  @Override
  public void tooStale() {
    meters.measured(FailoverMeter.STALE_READS, 1);
  }

  @Override
  public void writesResumed(long nanos) {
    meters.measured(FailoverMeter.WRITE_GAP, nanos);
  }

  @Override
  public void connectionsCut(NodeAddress node, int count) {
    meters.measured(FailoverMeter.CONNECTIONS_CUT, count, node.toString());
  }

  @Override
  public void subscriptionGap(long millis) {
    meters.measured(FailoverMeter.SUBSCRIPTION_GAP, TimeUnit.MILLISECONDS.toNanos(millis));
  }
}
