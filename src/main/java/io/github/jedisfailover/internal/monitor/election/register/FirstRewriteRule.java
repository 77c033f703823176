package io.github.jedisfailover.internal.monitor.election.register;

import io.github.jedisfailover.internal.base.text.NodeInfo;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Decides whether the first {@code CONFIG REWRITE} of a server can wait. A rewrite changes the mode
 * of the file and freezes its password, so a group keeps its files for as long as a restart needs
 * nothing that they lack. Both the group and the server must qualify.
 */
@NullMarked
public final class FirstRewriteRule {
  public static final List<String> QUERY = List.of("INFO", "commandstats");

  private FirstRewriteRule() {}

  /**
   * Whether the group still has its first master, and has never saved its state.
   *
   * <p>The other conditions exist because a node without saved state cannot vote after a restart.
   * Without {@code copies}, that vote replaces a master that has failed together with a replica.
   * Once a member is missing and no longer counts, every election needs that vote.
   *
   * @param answers whether a member is reachable
   */
  public static boolean mayWait(ElectionRecord record, Predicate<NodeAddress> answers) {
    if (record.group().configEpoch() > 0 || record.paused() || record.copies() == 0) {
      return false;
    }
    for (LabelledNode node : record.labels()) {
      if (node.saved()) {
        return false;
      }
    }
    for (NodeAddress member : record.members().all()) {
      if (!record.group().attached().contains(member) && !answers.test(member)) {
        return false;
      }
    }
    return true;
  }

  /**
   * Whether the server has a file without election state, and would restart in its current role. No
   * command shows the configured role, but it is the current one unless a command has changed it.
   *
   * @param statistics the reply to {@link #QUERY}
   */
  public static boolean hasFixedRole(NodeReport node, Object statistics) {
    boolean restored = node.register().record() != null && !node.isValid();
    if (restored || !node.info().hasConfigFile() || !(statistics instanceof String text)) {
      return false;
    }
    NodeInfo info = NodeInfo.parse(text);
    return Stream.of("replicaof", "slaveof", "failover", "config|resetstat")
        .noneMatch(info::hasExecuted);
  }
}
