package io.github.jedisfailover.model;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.config.SharedConnections;
import io.github.jedisfailover.exceptions.MasterUnavailableException;
import io.github.jedisfailover.exceptions.OutcomeUnknownException;
import io.github.jedisfailover.testing.RedisNode;
import java.util.List;
import redis.clients.jedis.AbstractPipeline;
import redis.clients.jedis.Protocol;

/**
 * The replicas lag, and writes that wait for them hold every connection to the master. The master
 * responds, so no read may fail or miss an earlier write.
 *
 * @param leadMillis how long the pools are full before the reads begin
 * @param millis how long the pools stay full after that
 */
record FullPoolTrial(List<ReadStyle> styles, boolean pipelinedWrites, int leadMillis, int millis)
    implements Trial {
  private static final String KEY = "waiting-writes";

  static FullPoolTrial draw(Draw draw) {
    ReadStyle.Demand other =
        draw.oneOf(ReadStyle.Demand.OWN_WRITES, ReadStyle.Demand.MAX_LAG, ReadStyle.Demand.SESSION);
    return new FullPoolTrial(
        ReadStyle.draw(draw, List.of(ReadStyle.Query.values()), ReadStyle.Demand.OWN_WRITES, other),
        draw.percent(30),
        draw.oneOf(0, 150),
        draw.between(400, 900));
  }

  @Override
  public void run(TrialRun run) {
    run.open(styles);
    RedisNode master = run.deployment().group().master();
    if (run.setup().copies() > 0) {
      // The first durable write needs the monitors, which paused replicas can hold up.
      run.clients().forEach(client -> client.failoverClient().durable().incr(KEY));
    }
    TrialRun.whileLagging(
        run.deployment().group().replicas(),
        () -> {
          run.readers().forEach(VersionReader::write);
          fillPools(run, master);
          Waiting.hold(leadMillis);
          run.readers().forEach(VersionReader::outlastMaxLag);
          run.startReaders(run::check);
          Waiting.hold(millis);
        });
    run.join();
  }

  private void fillPools(TrialRun run, RedisNode master) {
    int size = run.setup().poolSize();
    long before = waitingWrites(run.setup(), master);
    for (int i = 0; i < styles.size() * size; i++) {
      RedisFailoverClient client = run.clients().get(i / size).failoverClient();
      boolean singlesUsePool = styles.get(i / size).shared() == SharedConnections.OFF;
      run.start(
          "a waiting write",
          () -> {
            try {
              writeAndWait(run.setup(), client, singlesUsePool);
            } catch (MasterUnavailableException | OutcomeUnknownException e) {
              // On a slow machine, the lag can outlast the client's lease or copyTimeout.
              run.suspicions().add(Violation.Kind.STATE_NOT_REACHED, "a waiting write threw " + e);
            }
          });
    }
    run.awaitTasks(
        "the writes do not wait",
        () -> waitingWrites(run.setup(), master) - before >= (long) styles.size() * size);
  }

  /**
   * A durable write waits in the client once the master has applied it. WAIT blocks at the master.
   */
  private static long waitingWrites(Setup setup, RedisNode master) {
    return Long.parseLong(
        setup.copies() > 0
            ? master.command("GET", KEY).toString()
            : master.info("clients").getOrDefault("blocked_clients", "0"));
  }

  private void writeAndWait(Setup setup, RedisFailoverClient client, boolean singlesUsePool) {
    if (setup.copies() == 0 || pipelinedWrites) { // Only WAIT holds its connection.
      try (AbstractPipeline pipeline = client.pipelined()) {
        pipeline.incr(KEY);
        pipeline.sendCommand(Protocol.Command.WAIT, "1", "8000");
      }
    } else if (singlesUsePool) {
      client.durable().incr(KEY);
    } else {
      try (AbstractPipeline pipeline = client.durable().pipelined()) {
        pipeline.incr(KEY);
      }
    }
  }
}
