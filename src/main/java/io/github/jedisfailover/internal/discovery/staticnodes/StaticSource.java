package io.github.jedisfailover.internal.discovery.staticnodes;

import io.github.jedisfailover.config.FailoverConfig;
import io.github.jedisfailover.config.PromoteOption;
import io.github.jedisfailover.internal.base.runtime.ClosableGate;
import io.github.jedisfailover.internal.base.runtime.DaemonThreads;
import io.github.jedisfailover.internal.base.runtime.Log;
import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.base.runtime.WarnPace;
import io.github.jedisfailover.internal.base.text.SentinelAsNode;
import io.github.jedisfailover.internal.discovery.BuiltInSource;
import io.github.jedisfailover.internal.discovery.NodeOrders;
import io.github.jedisfailover.internal.discovery.NodeWord;
import io.github.jedisfailover.internal.discovery.Opinions;
import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.TopologySnapshot;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Snapshots of nodes that nobody monitors. Each node is asked once a second by a thread of its own,
 * so that one that hangs delays nobody; the master changes when somebody changes it.
 */
public final class StaticSource implements BuiltInSource {
  private static final Log log = Log.of(StaticSource.class);
  private static final int NODE_MILLIS = 1_000;
  private static final long PERIOD_MILLIS = 1_000;
  private static final long MIN_GAP_MILLIS = 100;

  private final ClosableGate gate = new ClosableGate();
  private final AtomicBoolean promoting = new AtomicBoolean();
  private final AtomicBoolean warnedOfSentinel = new AtomicBoolean();
  private final MonotonicClock clock;
  private final DaemonThreads threads;
  private final NodeOrders orders;
  private final StaticBoard board;
  private final Set<NodeAddress> watched = new HashSet<>();
  private volatile Consumer<TopologySnapshot> sink = snapshot -> {};
  private final Map<NodeAddress, String> failures = new ConcurrentHashMap<>(); // of the last query
  private final WarnPace refusals = new WarnPace();
  private String trouble = "";
  private long pokes;

  public StaticSource(FailoverConfig group, MonotonicClock clock) {
    this.clock = clock;
    this.threads = new DaemonThreads(group.clientName());
    this.orders = new NodeOrders(group.clientConfig(), "static", NODE_MILLIS);
    this.board = new StaticBoard(group.nodes());
  }

  @Override
  public void start(Consumer<TopologySnapshot> newSink) {
    sink = newSink;
    watchAll();
  }

  @Override
  public void nodes(List<NodeAddress> nodes) {
    gate.change(() -> board.nodes(nodes));
    watchAll();
    poke();
  }

  private void watchAll() {
    List<NodeAddress> fresh = gate.call(() -> board.nodes().stream().filter(watched::add).toList());
    fresh.forEach(n -> threads.startLasting("static-" + n, () -> watch(n)));
  }

  private void watch(NodeAddress node) {
    try {
      boolean open = true;
      while (open && gate.call(() -> board.isNode(node) || !watched.remove(node))) {
        long seen = gate.call(() -> pokes);
        look(node);
        // the gap bounds the rate when hints come by the thousand
        open = gate.pause(MIN_GAP_MILLIS) && gate.await(() -> pokes != seen, PERIOD_MILLIS);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void look(NodeAddress node) {
    try {
      long turn = gate.call(board::turn);
      Optional<NodeWord> word = said(node);
      gate.call(() -> board.told(node, word, turn)).ifPresent(sink);
      gate.call(() -> board.wantedMaster(node)).ifPresent(master -> obey(node, master));
      gate.call(this::newTrouble).ifPresent(this::tell);
    } catch (RuntimeException e) {
      log.error("[{}] internal error while checking {}", threads.owner(), node, e);
    }
  }

  /** The application's mapper and credentials take part: a node for which they fail is silent. */
  private Optional<NodeWord> said(NodeAddress node) {
    Optional<NodeWord> word = orders.ask(node, reason -> failures.put(node, reason));
    word.ifPresent(w -> failures.remove(node));
    if (SentinelAsNode.KIND.equals(failures.get(node)) && !warnedOfSentinel.getAndSet(true)) {
      log.warn("[{}] {}", threads.owner(), SentinelAsNode.describe(node));
    }
    return word;
  }

  private Optional<String> newTrouble() {
    String now = board.trouble();
    boolean same = now.equals(trouble);
    trouble = now;
    return same ? Optional.empty() : Optional.of(now);
  }

  private void tell(String news) {
    if (news.isEmpty()) {
      log.info("[{}] exactly one node is the master again", threads.owner());
    } else {
      String failed =
          gate.call(board::nodes).stream()
              .flatMap(n -> Stream.ofNullable(failures.get(n)).map(reason -> n + ": " + reason))
              .collect(Collectors.joining("; "));
      log.warn("[{}] {}", threads.owner(), failed.isEmpty() ? news : news + " (" + failed + ")");
    }
  }

  /** After a promotion; a node that cannot be told now is told at its next answer. */
  private void obey(NodeAddress node, NodeAddress master) {
    try {
      orders.replicaOf(node, master);
      log.info("[{}] {} was configured as a replica of {}", threads.owner(), node, master);
    } catch (JedisException e) {
      if (gate.call(() -> refusals.due(clock.millis()))) {
        log.warn(
            "[{}] cannot make {} a replica of {} yet, retrying: {}",
            threads.owner(),
            node,
            master,
            e.getMessage());
      }
    }
  }

  @Override
  public void hint(NodeAddress node) {
    poke();
  }

  private void poke() {
    gate.change(() -> pokes++);
  }

  /**
   * Makes the replica the master; returns when that is offered to the sink.
   *
   * @return why it is not done; empty if it was
   */
  public Optional<String> promote(NodeAddress target, Set<PromoteOption> options) {
    List<NodeAddress> nodes = gate.call(board::nodes);
    if (gate.isClosed()) {
      return Optional.of("ERR the client is closed");
    }
    if (!nodes.contains(target)) {
      return Optional.of("ERR the target must be one of the nodes " + nodes + ", was " + target);
    }
    if (!promoting.compareAndSet(false, true)) {
      return Optional.of("INPROG another promotion is in progress");
    }
    try {
      StaticRule.Known known = gate.call(board::known);
      ManualPromotion promotion = new ManualPromotion(orders, clock, target, options, known);
      Optional<String> refusal = promotion.run(nodes);
      if (refusal.isEmpty()) {
        boolean demote =
            promotion.handedOver() || options.contains(PromoteOption.DEMOTE_OLD_MASTER);
        take(target, promotion.known(), demote);
      }
      return refusal;
    } finally {
      promoting.set(false);
    }
  }

  private void take(NodeAddress target, StaticRule.Known before, boolean demote) {
    Optional<NodeWord> word = said(target);
    gate.call(() -> board.promoted(target, before, word, demote)).ifPresent(sink);
    log.info("[{}] {} was promoted manually", threads.owner(), target);
    poke();
  }

  @Override
  public String trouble(NodeAddress master) {
    return gate.call(() -> board.isSilent(master)) ? "does not answer" : "";
  }

  @Override
  public Opinions opinions() {
    return new Opinions(
        "static nodes, without automatic failover",
        0,
        List.of(),
        gate.call(board::dissents),
        gate.call(board::outlook));
  }

  @Override
  public List<String> threadProblems() {
    return threads.problems();
  }

  @Override
  public void close() {
    gate.close();
    orders.close();
    threads.close();
  }
}
