package io.github.jedisfailover.model;

import io.github.jedisfailover.testing.RedisNode;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Replicas are frozen until every thread has completed further short reads. No read may fail or
 * wait for the socket timeout. This holds only for small reads of constant cost, so no others are
 * drawn.
 *
 * @param frozen the indexes of the frozen replicas
 * @param whileIdle whether the reads begin only after the replicas are frozen
 * @param writes whether the threads write between their reads
 * @param millis the least time for which the replicas are frozen
 */
record FrozenReplicaTrial(
    List<ReadStyle> styles, List<Integer> frozen, boolean whileIdle, boolean writes, int millis)
    implements Trial {
  private static final int READS = 8;
  private static final Duration DELAY_PER_REPLICA = Duration.ofMillis(500);

  /** No load explains this delay, which is half of the shortest socket timeout. */
  private static final Duration HELD = Duration.ofSeconds(5);

  static FrozenReplicaTrial draw(Draw draw) {
    ReadStyle.Demand other =
        draw.oneOf(ReadStyle.Demand.NONE, ReadStyle.Demand.MAX_LAG, ReadStyle.Demand.SESSION);
    List<ReadStyle> styles =
        ReadStyle.draw(
            draw,
            List.of(ReadStyle.Query.GET, ReadStyle.Query.MGET, ReadStyle.Query.HGET),
            ReadStyle.Demand.OWN_WRITES,
            other);
    boolean needsReplica = styles.stream().anyMatch(style -> !style.policy().allowsMaster());
    return new FrozenReplicaTrial(
        styles,
        draw.percent(30) && !needsReplica ? List.of(0, 1) : List.of(draw.between(0, 1)),
        draw.percent(40),
        draw.percent(50),
        draw.magnitude(200, 3000));
  }

  @Override
  public void run(TrialRun run) {
    run.open(styles);
    List<RedisNode> replicas =
        frozen.stream().map(run.deployment().group().replicas()::get).toList();
    Map<VersionReader, Integer> reads = new ConcurrentHashMap<>();
    if (!whileIdle) {
      run.startReaders(reader -> keepReading(run, reader, reads));
    }
    replicas.forEach(RedisNode::freeze);
    try {
      reads.clear();
      if (whileIdle) {
        run.startReaders(reader -> keepReading(run, reader, reads));
      }
      Waiting.hold(millis);
      run.awaitTasks(
          "the reads do not continue",
          () -> run.readers().stream().allMatch(reader -> reads.getOrDefault(reader, 0) >= READS));
      run.join();
    } finally {
      replicas.forEach(RedisNode::thaw);
    }
  }

  private void keepReading(TrialRun run, VersionReader reader, Map<VersionReader, Integer> reads) {
    Duration limit = DELAY_PER_REPLICA.multipliedBy(frozen.size()).plus(Guarantees.DEADLINE_SLACK);
    for (int i = 1; !run.isStopping(); i++) {
      if (writes && i % 4 == 0) {
        reader.write();
        reader.outlastMaxLag();
      }
      long start = runningNanos(run);
      run.check(reader);
      Duration took = Duration.ofNanos(runningNanos(run) - start);
      if (took.compareTo(limit) > 0) {
        String style = reader.style().toString();
        (took.compareTo(HELD) > 0 ? run.violations() : run.suspicions())
            .add(
                Violation.Kind.DEADLINE_MISSED,
                style,
                "a read took " + took.toMillis() + " ms with " + style);
        return;
      }
      reads.merge(reader, 1, Integer::sum);
      Waiting.hold(10);
    }
  }

  private static long runningNanos(TrialRun run) {
    return System.nanoTime() - run.stalls().jvmStalledNanos();
  }
}
