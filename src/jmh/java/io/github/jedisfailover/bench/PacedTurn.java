package io.github.jedisfailover.bench;

import java.util.function.IntSupplier;
import redis.clients.jedis.Jedis;

/**
 * The results of one variant in one round of {@link SpringLatency}.
 *
 * @param cpuMicros the CPU time of this JVM per request
 * @param masterCommands the commands of the master per request
 * @param replicaPercent the share of the reads that the master did not execute
 * @param compilerPercent the time of the JIT compiler, relative to the turn
 */
record PacedTurn(
    double perSecond,
    double medianMillis,
    double p99Millis,
    double cpuMicros,
    double masterCommands,
    double replicaPercent,
    double compilerPercent) {
  /** A client was idle during the other turns, so its first requests are not measured. */
  private static final int LEAD_IN_MILLIS = 100;

  static PacedTurn measure(Pacer pacer, IntSupplier request, int millis, Jedis master)
      throws InterruptedException {
    pacer.run(request, LEAD_IN_MILLIS);
    Usage before = Usage.now(master);
    Pacer.Requests requests = pacer.run(request, millis);
    Usage used = Usage.now(master).since(before);
    double count = requests.count();
    return new PacedTurn(
        count * 1e3 / requests.millis(),
        requests.percentileMillis(50),
        requests.percentileMillis(99),
        used.cpuNanos() / 1e3 / count,
        used.masterCommands() / count,
        100.0 * (requests.reads() - used.masterReads()) / requests.reads(),
        100.0 * used.compilerMillis() / requests.millis());
  }
}
