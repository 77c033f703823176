package io.github.jedisfailover.model;

import io.github.jedisfailover.config.Consistency;
import io.github.jedisfailover.config.ReadFrom;
import io.github.jedisfailover.config.SharedConnections;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * How one client of a trial reads. Each style has its own client, because one read that detects a
 * fault would protect all other reads of its client.
 *
 * @param pipelined the number of reads in a pipeline, or 0 for single reads
 * @param warm whether the client has read before the fault, so that its connections are open
 */
record ReadStyle(
    Demand demand,
    ReadFrom policy,
    Entry entry,
    Query query,
    int pipelined,
    Consistency consistency,
    SharedConnections shared,
    int threads,
    boolean warm) {

  /** The guarantee that a read relies on. */
  enum Demand {
    NONE,
    OWN_WRITES,
    MAX_LAG,
    SESSION,
    MASTER
  }

  /** The object on which the application calls. */
  enum Entry {
    FAILOVER_CLIENT,
    VIEW,
    REDIS_CLIENT
  }

  /** The client regards {@code HGETALL} as potentially slow, and the other commands as short. */
  enum Query {
    GET,
    MGET,
    HGET,
    HGETALL
  }

  /** Draws one style with single reads and one with pipelines for each demand. */
  static List<ReadStyle> draw(Draw draw, List<Query> queries, Demand... demands) {
    List<ReadStyle> styles = new ArrayList<>();
    for (Demand demand : demands) {
      for (int pipelined : List.of(0, draw.magnitude(1, 20))) {
        Consistency weakest =
            demand == Demand.OWN_WRITES ? Consistency.FOLLOWING : Consistency.EVENTUAL;
        styles.add(
            new ReadStyle(
                demand,
                policy(draw, demand),
                draw.oneOf(Entry.values()),
                draw.from(queries),
                pipelined,
                draw.oneOf(weakest, Consistency.FOLLOWING, Consistency.MONOTONIC),
                draw.percent(40) ? SharedConnections.OFF : Setup.drawShared(draw),
                draw.magnitude(1, 8),
                draw.percent(80)));
      }
    }
    return styles;
  }

  private static ReadFrom policy(Draw draw, Demand demand) {
    ReadFrom choice =
        draw.percent(60)
            ? ReadFrom.REPLICA_PREFERRED
            : draw.oneOf(ReadFrom.ANY, ReadFrom.MASTER_PREFERRED, ReadFrom.LOWEST_LATENCY);
    return switch (demand) {
      case NONE -> ReadFrom.REPLICA;
      case OWN_WRITES -> choice;
      case MAX_LAG -> choice.within(Duration.ofMillis(draw.oneOf(20, 50, 200)));
      case SESSION -> draw.oneOf(choice, choice, ReadFrom.REPLICA, ReadFrom.MASTER);
      case MASTER -> ReadFrom.MASTER;
    };
  }
}
