package io.github.jedisfailover.internal.discovery;

import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.TopologySource;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** What a source can do besides unless it is the application's own. */
@NullMarked
public interface BuiltInSource extends TopologySource {
  /** What was said last. Quick, without I/O; thread-safe. */
  Opinions opinions();

  /**
   * Why a master cannot be used, or was replaced, for people: in words that follow its address.
   * Quick, without I/O; thread-safe.
   *
   * @param master the last one that was offered, or the one before
   * @return empty if it is well, or nobody knows
   */
  default String trouble(NodeAddress master) {
    return "";
  }

  /**
   * Callers wait for news of the process that is the master. Never blocks. Nothing to a voter,
   * which hears of it by itself.
   */
  default void awaitProcess() {}

  /** The monitors that this source queries instead of running one. */
  default RemoteMonitors monitors() {
    return RemoteMonitors.NONE;
  }

  /** The nodes to begin from were given anew. Never blocks. Nothing to those who ask voters. */
  default void nodes(List<NodeAddress> nodes) {}
}
