package io.github.jedisfailover.internal.monitor.embedded;

import io.github.jedisfailover.internal.base.connection.BriefTalks;
import io.github.jedisfailover.internal.base.connection.Connections;
import io.github.jedisfailover.internal.base.connection.LinkConfig;
import io.github.jedisfailover.internal.base.runtime.DaemonThreads;
import io.github.jedisfailover.internal.base.runtime.Log;
import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.base.runtime.WarnPace;
import io.github.jedisfailover.internal.base.text.GroupName;
import io.github.jedisfailover.internal.base.text.SentinelAsNode;
import io.github.jedisfailover.internal.monitor.core.message.InfoReport;
import io.github.jedisfailover.internal.monitor.core.safety.BootRule;
import io.github.jedisfailover.internal.monitor.wire.InfoParser;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.exceptions.JedisException;

/** Finds the master among the seed nodes, however long it takes, on a thread of its own. */
final class SeedScan implements Runnable {
  private static final Log log = Log.of(SeedScan.class);
  private static final int NODE_MILLIS = 1_000;
  private static final int WORKERS = 8;
  private static final long RETRY_MILLIS = 1_000;

  /** Hears the outcome once. */
  interface Found {
    /**
     * @param certain whether there is no other master among the seeds
     */
    void accept(NodeAddress master, List<NodeAddress> seeds, boolean certain);
  }

  private final DaemonThreads threads;
  private final MonotonicClock clock;
  private final String masterName;
  private final SeedNames names;
  private final AddressSearch search;
  private final JedisClientConfig config;
  private final BriefTalks talks;
  private final OtherVoters voters;
  private final Found found;
  private volatile boolean closed;
  private final WarnPace warnings = new WarnPace();

  SeedScan(
      DaemonThreads threads,
      MonotonicClock clock,
      String masterName,
      SeedNames names,
      AddressSearch search,
      JedisClientConfig config,
      OtherVoters voters,
      Found found) {
    this.threads = threads;
    this.clock = clock;
    this.masterName = masterName;
    this.names = names;
    this.search = search;
    this.config = config;
    this.talks = new BriefTalks(config);
    this.voters = voters;
    this.found = found;
  }

  /** How a scan connects: as the application, with the monitor's name and little patience. */
  static LinkConfig connection(JedisClientConfig user, String myId) {
    return new LinkConfig(user, LinkConfig.clientName(myId, "seed"), NODE_MILLIS, NODE_MILLIS);
  }

  @Override
  public void run() {
    while (!closed) {
      List<NodeAddress> seeds = names.lookUp();
      if (search.start()) {
        continue;
      }
      Map<NodeAddress, String> failures = new ConcurrentHashMap<>();
      Map<NodeAddress, InfoReport> answers = askAll(seeds, failures);
      if (!failures.isEmpty() && hasOtherAddress()) {
        continue;
      }
      BootRule.Decision decision = BootRule.decide(answers);
      if (decision.master() == null) {
        decision = voters.decide(masterName, decision);
      }
      if (decision.master() != null) {
        NodeAddress master = names.among(seeds, decision.master()); // replicas may have named it
        log.info(
            "[{}] the master{} is {}: {}", threads.owner(), ofGroup(), master, decision.reason());
        warnOfSentinel(seeds, failures);
        found.accept(master, seeds, decision.certain());
        return;
      }
      warn(
          answers.isEmpty() ? "none of the nodes can be used" : decision.reasonWithoutMonitors(),
          seeds,
          failures);
      if (closed || !DaemonThreads.pause(RETRY_MILLIS)) {
        return;
      }
    }
  }

  /** The core must not begin with an address that a name is about to leave. */
  private boolean hasOtherAddress() {
    search.await();
    return !names.moves().isEmpty();
  }

  private String ofGroup() {
    return GroupName.mention(threads.owner(), masterName, " of '%s'");
  }

  private void warnOfSentinel(List<NodeAddress> seeds, Map<NodeAddress, String> failures) {
    seeds.stream()
        .filter(seed -> SentinelAsNode.KIND.equals(failures.get(seed)))
        .findFirst()
        .ifPresent(seed -> log.warn("[{}] {}", threads.owner(), SentinelAsNode.describe(seed)));
  }

  private void warn(String reason, List<NodeAddress> seeds, Map<NodeAddress, String> failures) {
    if (warnings.due(clock.millis())) {
      log.warn(
          "[{}] cannot find the master{} yet: {} (nodes: {})",
          threads.owner(),
          ofGroup(),
          reason,
          seeds.stream()
              .map(
                  seed ->
                      failures.containsKey(seed)
                          ? seed + ": " + failures.get(seed)
                          : seed.toString())
              .collect(Collectors.joining("; ")));
    }
  }

  /** In parallel, with a bounded number of threads and a bounded wait. */
  private Map<NodeAddress, InfoReport> askAll(
      List<NodeAddress> seeds, Map<NodeAddress, String> failures) {
    Queue<NodeAddress> todo = new ConcurrentLinkedQueue<>(seeds);
    Map<NodeAddress, InfoReport> answers = new ConcurrentHashMap<>();
    CountDownLatch asked = new CountDownLatch(seeds.size());
    for (int i = 0; i < Math.min(WORKERS, seeds.size()); i++) {
      threads.start("seed-" + masterName + "-" + i, () -> work(todo, answers, failures, asked));
    }
    try {
      asked.await((seeds.size() / WORKERS + 1) * 3L * NODE_MILLIS, TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return Map.copyOf(answers);
  }

  private void work(
      Queue<NodeAddress> todo,
      Map<NodeAddress, InfoReport> answers,
      Map<NodeAddress, String> failures,
      CountDownLatch asked) {
    NodeAddress seed = todo.poll();
    while (seed != null) {
      InfoReport report = ask(seed, failures);
      if (report != null) {
        answers.put(seed, report);
      }
      asked.countDown();
      seed = todo.poll();
    }
  }

  private InfoReport ask(NodeAddress seed, Map<NodeAddress, String> failures) {
    try {
      return talks.ask(
          seed, c -> InfoParser.parse(Connections.requireNode(Connections.ask(c, Command.INFO))));
    } catch (JedisException e) {
      log.debug("[{}] node {}: {}", threads.owner(), seed, Connections.reason(e));
      failures.put(seed, Connections.reason(e, config));
      return null;
    }
  }

  void close() {
    closed = true;
    talks.close();
    voters.close();
  }
}
