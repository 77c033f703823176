package io.github.jedisfailover.internal.monitor.core.decision;

import io.github.jedisfailover.internal.monitor.core.message.ErrorCounts;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * Decides whether a replica has only repeated its master's failures. Modules can replicate a
 * command that has failed, and so can Redis 6 with a script.
 *
 * <p>Redis does not count failed calls by client. A reader's failure must not hide a rejected
 * write, so a failure counts only if no reader can have caused it, or if no other error remains.
 */
@NullMarked
final class HarmlessErrorRule {
  /** A replica rejects a client's write before the call, which then does not count as failed. */
  private static final Pattern MODULE_WRITE =
      Pattern.compile(".+\\.m?(add|create|decrby|del|incrby|insert|merge|reserve|set)(nx)?");

  private HarmlessErrorRule() {}

  /**
   * @param growth of the replica's counters
   * @param atMaster the master's failed calls in that period
   * @param replicatesScripts whether scripts may be replicated as such. The commands inside them
   *     count as failed calls too, although their errors do not count as replicated
   */
  static boolean explains(
      ErrorCounts growth, Map<String, Long> atMaster, boolean replicatesScripts) {
    long scripts = 0;
    long modules = 0;
    long writes = 0;
    for (Map.Entry<String, Long> failed : growth.failed().entrySet()) {
      long both = Math.min(failed.getValue(), atMaster.getOrDefault(failed.getKey(), 0L));
      if (ErrorCounts.SCRIPTS.equals(failed.getKey())) {
        scripts += both;
      } else {
        modules += both;
        writes += MODULE_WRITE.matcher(failed.getKey()).matches() ? both : 0;
      }
    }
    long all = Math.max(growth.replicated(), growth.total());
    return replicatesScripts
        ? Math.max(scripts, modules) >= all
        : writes >= growth.replicated() || modules >= all;
  }
}
