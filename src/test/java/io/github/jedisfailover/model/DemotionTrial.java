package io.github.jedisfailover.model;

import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.FailoverView;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.SessionToken;
import io.github.jedisfailover.config.ReadFrom;
import io.github.jedisfailover.exceptions.MasterUnavailableException;
import io.github.jedisfailover.exceptions.ReplicaUnavailableException;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import redis.clients.jedis.exceptions.JedisException;

/**
 * An operator moves the master by hand, the former master lags, and another process writes to the
 * new master. A read with a maximum lag or a session token must see that write or fail. So must a
 * {@code MASTER} read after its client has seen the demotion.
 *
 * @param usesFailover whether the operator sends {@code FAILOVER} instead of {@code REPLICAOF}
 * @param successor the index of the replica that is promoted
 * @param millis how long the former master lags after all reads have begun
 */
record DemotionTrial(
    List<ReadStyle> styles, boolean usesFailover, int successor, Notice notice, int millis)
    implements Trial {
  private static final String MARKER = "written-after-demotion";

  /** The call that shows the demotion to a client before its {@code MASTER} reads. */
  enum Notice {
    WRITE,
    BOUNDED_READ
  }

  static DemotionTrial draw(Draw draw) {
    return new DemotionTrial(
        ReadStyle.draw(
            draw,
            List.of(ReadStyle.Query.values()),
            ReadStyle.Demand.MAX_LAG,
            ReadStyle.Demand.SESSION,
            ReadStyle.Demand.MASTER),
        draw.percent(50),
        draw.between(0, 1),
        draw.oneOf(Notice.values()),
        draw.between(200, 600));
  }

  @Override
  public void run(TrialRun run) {
    run.open(styles);
    RedisGroup group = run.deployment().group();
    RedisNode former = group.master();
    RedisNode next = group.replicas().get(successor);
    demote(former, next);
    run.require("the former master does not replicate", () -> former.isInSyncWith(next.address()));
    TrialRun.whileLagging(
        List.of(former),
        () -> {
          writeAt(next, run.readers());
          AtomicInteger begun = new AtomicInteger();
          run.startReaders(reader -> keepReading(run, reader, begun));
          run.awaitTasks("the reads do not begin", () -> begun.get() == run.readers().size());
          Waiting.hold(millis);
        });
    // The repair may promote the former master again, which must not lose the writes.
    run.require(
        "the former master does not catch up",
        () -> FaultInjector.operate(former, "EXISTS", MARKER).equals(1L));
    run.deployment().heal();
    run.join();
    run.startReaders(run::check);
    run.join();
  }

  private void demote(RedisNode former, RedisNode next) {
    String port = Integer.toString(next.port());
    if (usesFailover) {
      FaultInjector.operate(former, "FAILOVER", "TO", next.address().host(), port);
    } else {
      FaultInjector.operate(next, "REPLICAOF", "NO", "ONE");
      FaultInjector.operate(former, "REPLICAOF", next.address().host(), port);
    }
  }

  private static void writeAt(RedisNode master, List<VersionReader> readers) {
    readers.forEach(reader -> reader.writeAt(master));
    FaultInjector.operate(master, "SET", MARKER, "1");
    Map<String, String> info =
        await()
            .pollDelay(Duration.ZERO)
            .until(() -> master.info("replication"), fields -> !fields.isEmpty());
    SessionToken token =
        SessionToken.parse(info.get("master_replid") + ":" + info.get("master_repl_offset"));
    readers.forEach(reader -> reader.receive(token));
  }

  private void keepReading(TrialRun run, VersionReader reader, AtomicInteger begun) {
    reader.outlastMaxLag();
    boolean isCertain =
        reader.style().demand() != ReadStyle.Demand.MASTER || showDemotion(reader.client());
    Violations findings = isCertain ? run.violations() : run.suspicions();
    begun.incrementAndGet();
    while (!run.isStopping()) {
      try {
        reader
            .read()
            .ifPresent(
                found -> findings.add(found.kind(), reader.style().toString(), found.detail()));
      } catch (MasterUnavailableException | ReplicaUnavailableException e) {
        // A read may fail until the client knows the new master.
      }
      Waiting.hold(20);
    }
  }

  /**
   * Returns whether the outcome proves that the client has seen the demotion. A call that has timed
   * out may not have reached the former master.
   */
  private boolean showDemotion(RedisFailoverClient client) {
    FailoverView view = client.within(Duration.ofMillis(300));
    try {
      if (notice == Notice.WRITE) {
        view.set("notice", "1");
        return true;
      }
      Waiting.hold(20);
      return view.reading(ReadFrom.MASTER_PREFERRED.within(Duration.ofMillis(20))).exists(MARKER);
    } catch (JedisException e) {
      return Stream.<Throwable>iterate(e, Objects::nonNull, Throwable::getCause)
          .anyMatch(cause -> String.valueOf(cause.getMessage()).startsWith("READONLY"));
    }
  }
}
