package io.github.jedisfailover.samples.demo;

import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.NodeView;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.awaitility.core.ConditionTimeoutException;
import redis.clients.jedis.exceptions.JedisException;

/** One run: load, fault, failover, the old master's return, the loss of a replica, the sums. */
final class Episode {
  private static final Duration PATIENCE = Duration.ofSeconds(60);

  /** Without a new master there is nothing to compare. */
  private static final Duration LONG_PATIENCE = Duration.ofMinutes(5);

  private static final Duration FROZEN = Duration.ofSeconds(10);

  private final Screen screen;
  private final Timeline timeline;
  private final Options options;
  private final Scene scene;
  private final RedisGroup group;
  private final RedisNode oldMaster;
  private final Load load;
  private final long epochBefore;
  private final Outcome outcome = new Outcome();
  private String steps = "";
  private volatile long faultNanos;
  private long faultDoneNanos;
  private volatile long switchNanos = Long.MAX_VALUE;

  Episode(Screen screen, Timeline timeline, Options options, Scene scene) {
    this.screen = screen;
    this.timeline = timeline;
    this.options = options;
    this.scene = scene;
    this.group = scene.group();
    this.oldMaster = group.master();
    this.load = new Load(scene.client(), this::clientHasSwitched);
    this.epochBefore = scene.client().topology().current().version().configEpoch();
  }

  Outcome play() {
    load.seed();
    group.awaitReplicated();
    awaitReplicasFit();
    try (LiveCounter counter = new LiveCounter(screen, load, group, scene.client().topology())) {
      screen.title("Load: 8 writers (INCR, RPUSH, SET) and 8 readers (GET), 200 ops/s each");
      screen.say(
          String.format(
              "%1$d writers and %1$d readers borrow a Jedis from asPool(). The others call the client.",
              Load.POOL_THREADS));
      load.start();
      counter.start();
      pause(options.quick() ? 4_000 : 5_000);
      breakMaster();
      awaitFirstWrite();
      pause(options.quick() ? 1_000 : 3_000);
      returnOldMaster();
      if (!options.quick()) {
        loseReplica();
      }
    } finally {
      load.close();
    }
    settle();
    return outcome;
  }

  private void awaitReplicasFit() {
    boolean fit = eventually(() -> fitReplicas() == group.nodes().size() - 1);
    outcome.expect("all replicas are healthy and can serve reads", fit, fitReplicas());
  }

  private long fitReplicas() {
    return scene.client().topology().current().replicas().stream()
        .filter(NodeView::fitForReads)
        .count();
  }

  private void breakMaster() {
    screen.title(options.fault().signal + " of the master " + oldMaster);
    if (options.fault() == Options.Fault.STOP && options.setsDownAfter()) {
      screen.say(
          String.format(
              "The demo sets down-after to %d ms. By default, a hung master is replaced after %d s.",
              options.downAfterMillis(), Options.LIBRARY_HUNG_AFTER_SECONDS));
    }
    load.fault();
    timeline.fault(Instant.now());
    faultNanos = System.nanoTime();
    if (options.fault() == Options.Fault.KILL) {
      oldMaster.kill();
    } else {
      oldMaster.freeze();
    }
    faultDoneNanos = System.nanoTime();
  }

  private void awaitFirstWrite() {
    boolean written =
        eventually(LONG_PATIENCE, () -> load.figures().firstOnNewMaster() != Long.MAX_VALUE);
    if (!written) {
      throw new IllegalStateException(
          "no write succeeded on a new master within " + LONG_PATIENCE.toMinutes() + " minutes");
    }
    switchNanos = load.figures().firstOnNewMaster();
    long millis = TimeUnit.NANOSECONDS.toMillis(switchNanos - faultNanos);
    outcome.firstWriteMillis(millis);
    screen.say(
        Screen.Style.GOOD,
        String.format("%+7d ms  %-14s first acknowledged write on the new master", millis, "app"));
  }

  private String steps() {
    List<String> names =
        List.of("+sdown", "+odown", "+elected-leader", "+promoted-slave", "pool-swap");
    return names.stream()
        .map(n -> timeline.first(n).isPresent() ? "" + timeline.first(n).getAsLong() : "-")
        .collect(Collectors.joining(", ", "", " ms"));
  }

  private boolean clientHasSwitched() {
    NodeAddress old = oldMaster.address();
    return faultNanos != 0
        && scene
            .client()
            .topology()
            .current()
            .master()
            .filter(m -> !m.address().equals(old))
            .isPresent();
  }

  private void returnOldMaster() {
    steps = steps();
    if (options.fault() == Options.Fault.KILL) {
      screen.title("The old master restarts, empty and still configured as a master");
      oldMaster.start();
    } else {
      long left = FROZEN.toNanos() - (System.nanoTime() - faultNanos);
      pause(Math.max(0, TimeUnit.NANOSECONDS.toMillis(left)));
      screen.title("SIGCONT: the old master resumes and still acts as a master");
      oldMaster.thaw();
    }
    long back = System.nanoTime();
    boolean demoted = eventually(() -> oldMaster.isReplicaOf(group.master().address()));
    timeline.mark("old-master-replica", "old master     is now a replica");
    boolean synced = eventually(() -> oldMaster.isInSyncWith(group.master().address()));
    long millis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - back);
    outcome.figure("return of the old master -> replica in sync", millis + " ms");
    outcome.expect("the old master rejoined as a replica", demoted && synced, millis + " ms");
    boolean serves = eventually(() -> fitReplicas() == 2);
    outcome.expect("the client reads from both replicas again", serves, fitReplicas() + " healthy");
  }

  private void loseReplica() {
    RedisNode victim =
        group.replicas().stream().filter(n -> n != oldMaster).findFirst().orElseThrow();
    screen.title("SIGKILL of the replica " + victim + ": its reads move to the other nodes");
    int failedBefore = load.figures().failedReads().size();
    timeline.fault(Instant.now());
    victim.kill();
    pause(3_500);
    screen.title("The replica restarts, configured to replicate from the current master");
    NodeAddress master = group.master().address();
    long back = System.nanoTime();
    victim.start("--replicaof", master.host(), "" + master.port());
    boolean serves = eventually(() -> victim.calls("get") > 100);
    long millis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - back);
    int failed = load.figures().failedReads().size() - failedBefore;
    screen.say(
        Screen.Style.GOOD, "the replica serves reads again " + millis + " ms after its start");
    pause(1_500);
    outcome.expect("no read failed while the replica was down", failed == 0, failed);
    outcome.expect("the restarted replica serves reads again", serves, millis + " ms");
  }

  /** Compares what was promised with what is there. */
  private void settle() {
    screen.title("Load stopped; comparing acknowledged writes with the data on the new master");
    Load.Figures figures = load.figures();
    RedisNode master = group.master();
    WriterAccount.Verdict verdict = new WriterAccount.Verdict(0, 0, 0, 0);
    for (WriterAccount account : load.accounts()) {
      verdict = verdict.plus(account.check(master, switchNanos));
    }
    figureTimes(figures);
    checkWrites(figures);
    checkReads(figures);
    checkData(verdict);
    checkSwitches();
  }

  private void figureTimes(Load.Figures figures) {
    String signal = options.fault().signal;
    outcome.figure(signal + " -> first write on new master", outcome.firstWriteMillis() + " ms");
    String third = options.election() ? "new epoch" : "elected";
    outcome.figure("  SDOWN, ODOWN, " + third + ", promoted, client switched", steps);
    long write = TimeUnit.NANOSECONDS.toMillis(figures.longestWrite());
    long read = TimeUnit.NANOSECONDS.toMillis(figures.longestRead());
    outcome.longestCallMillis(Math.max(write, read));
    outcome.figure("longest call, write / read", write + " / " + read + " ms");
    outcome.figure("acknowledged writes", figures.writes());
    outcome.figure("successful reads", figures.reads());
    long limit = options.detectionMillis() + 1_500;
    outcome.expect(
        "writes resume within " + limit + " ms",
        outcome.firstWriteMillis() <= limit,
        outcome.firstWriteMillis() + " ms");
    outcome.expect(
        "no call takes longer than " + limit + " ms",
        Math.max(write, read) <= limit,
        Math.max(write, read) + " ms");
  }

  private void checkWrites(Load.Figures figures) {
    List<WriterAccount.Failure> failures =
        load.accounts().stream().flatMap(a -> a.failures().stream()).toList();
    List<WriterAccount.Failure> others = failures.stream().filter(f -> !wasInFlight(f)).toList();
    outcome.figure("in-flight writes with unknown outcome", failures.size() - others.size());
    outcome.figure("other failed writes", others.size());
    String found = "" + others.size();
    if (!others.isEmpty()) {
      long after = TimeUnit.NANOSECONDS.toMicros(others.get(0).startNanos() - faultDoneNanos);
      found += ", the first started " + after + " us after the fault: " + others.get(0).message();
    }
    outcome.expect("only writes in flight during the fault failed", others.isEmpty(), found);
  }

  /**
   * A killed server answers nothing that was sent before it died. A frozen one still accepts what
   * is sent until the monitors notice: until the switch each caller can be caught once.
   */
  private boolean wasInFlight(WriterAccount.Failure failure) {
    boolean kill = options.fault() == Options.Fault.KILL;
    long end = kill ? faultDoneNanos : switchNanos;
    return failure.outcomeUnknown() && failure.startNanos() - end <= 0;
  }

  private void checkReads(Load.Figures figures) {
    List<String> failed = figures.failedReads();
    outcome.figure("failed reads", failed.size());
    outcome.figure("reads that returned nil", figures.emptyReads());
    String found = failed.size() + (failed.isEmpty() ? "" : ", first: " + failed.get(0));
    outcome.expect("no read failed", failed.isEmpty(), found);
    outcome.data(
        "no read came from a node without data", figures.emptyReads() == 0, figures.emptyReads());
  }

  private void checkData(WriterAccount.Verdict verdict) {
    outcome.figure("lost writes, acknowledged before the failover", verdict.lostBefore());
    outcome.figure("lost writes, acknowledged after the failover", verdict.lostAfter());
    outcome.figure("duplicates", verdict.duplicates());
    if (!options.async()) {
      long lost = verdict.lostBefore() + verdict.lostAfter();
      outcome.data("no acknowledged write was lost", lost == 0, lost);
    }
    outcome.data(
        "no write that was acknowledged after the failover was lost",
        verdict.lostAfter() == 0,
        verdict.lostAfter());
    outcome.data("nothing was applied twice", verdict.duplicates() == 0, verdict.duplicates());
    outcome.data(
        "nothing reported as not applied was applied", verdict.ghosts() == 0, verdict.ghosts());
  }

  private void checkSwitches() {
    List<String> switches = timeline.switches();
    long epochs = scene.client().topology().current().version().configEpoch() - epochBefore;
    outcome.expect("exactly one failover took place", switches.size() == 1, switches);
    outcome.expect("the configuration epoch increased", epochs >= 1, "by " + epochs);
    outcome.expect("exactly one node is master", group.masters().size() == 1, group.masters());
  }

  private static boolean eventually(Callable<Boolean> condition) {
    return eventually(PATIENCE, condition);
  }

  private static boolean eventually(Duration patience, Callable<Boolean> condition) {
    try {
      await()
          .pollDelay(Duration.ZERO)
          .pollInterval(Duration.ofMillis(10))
          .atMost(patience)
          .ignoreExceptionsMatching(
              e -> e instanceof JedisException || e instanceof IllegalStateException)
          .until(condition);
      return true;
    } catch (ConditionTimeoutException e) {
      return false;
    }
  }

  private static void pause(long millis) {
    try {
      Thread.sleep(millis);
    } catch (InterruptedException e) {
      throw new IllegalStateException("interrupted", e);
    }
  }
}
