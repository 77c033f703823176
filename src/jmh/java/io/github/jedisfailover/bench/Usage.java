package io.github.jedisfailover.bench;

import java.lang.management.ManagementFactory;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import redis.clients.jedis.Jedis;

/**
 * The work that this JVM and the master have done, since their start or in an interval.
 *
 * @param masterCommands includes the commands inside scripts
 * @param masterReads counts the {@link PacedWorkload#READ_COMMANDS}
 */
record Usage(long cpuNanos, long compilerMillis, long masterCommands, long masterReads) {
  static Usage now(Jedis master) {
    String info = master.info("all");
    return new Usage(
        Crowd.cpuNanos(),
        ManagementFactory.getCompilationMXBean().getTotalCompilationTime(),
        counter(info, "total_commands_processed:"),
        PacedWorkload.READ_COMMANDS.stream()
            .mapToLong(command -> counter(info, "cmdstat_" + command + ":calls="))
            .sum());
  }

  /** The server omits a command that it has never executed. */
  private static long counter(String info, String prefix) {
    Matcher number = Pattern.compile(prefix + "(\\d+)").matcher(info);
    return number.find() ? Long.parseLong(number.group(1)) : 0;
  }

  /** Subtracts the preceding result of {@link #now}, and the {@code INFO} that returned it. */
  Usage since(Usage earlier) {
    return new Usage(
        cpuNanos - earlier.cpuNanos,
        compilerMillis - earlier.compilerMillis,
        masterCommands - earlier.masterCommands - 1,
        masterReads - earlier.masterReads);
  }
}
