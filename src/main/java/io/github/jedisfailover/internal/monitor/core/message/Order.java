package io.github.jedisfailover.internal.monitor.core.message;

import io.github.jedisfailover.topology.NodeAddress;
import java.util.List;
import java.util.Optional;

/** What an operator asks for by a {@code SENTINEL} subcommand that changes something. */
public sealed interface Order {
  /** A failover without ODOWN and without an election. */
  record Failover(String master) implements Order {}

  /**
   * A failover that is only done if it loses nothing: with a healthy master, the votes of a
   * majority, and a server that can pause its writes. Answered when it has ended.
   *
   * @param to the replica to promote; empty for the best one
   */
  record Switchover(String master, Optional<NodeAddress> to) implements Order {}

  /**
   * People decide that this node's data count: it becomes the master, or stays it, without an
   * election. Answered when that is so.
   */
  record Settle(String master, NodeAddress node) implements Order {}

  /**
   * Pauses or resumes automatic failovers. Only a leader of node election executes it.
   *
   * @param paused {@code false} to resume them
   */
  record Pause(boolean paused) implements Order {}

  /**
   * Another voter asks whether a replica may copy the master, and so confirm writes. Answered when
   * that is stored.
   *
   * @param epoch configuration epoch of that master
   */
  record Attach(String master, long epoch, NodeAddress node) implements Order {}

  /** A client whose writes wait for replicas requests the default {@code copies}. */
  record RequestCopies(String master) implements Order {}

  /** Forget what was discovered of these masters; unknown names do not count. */
  record Reset(List<String> masters) implements Order {
    public Reset {
      masters = List.copyOf(masters);
    }
  }

  /**
   * Watch one more master, with the default times.
   *
   * @param host an IP address, or a name that the driver has resolved and told by {@link
   *     CoreInput.HostResolved}
   */
  record Monitor(String master, String host, int port, int quorum) implements Order {}

  record Remove(String master) implements Order {}

  /**
   * {@code SENTINEL SET}.
   *
   * @param words options and their values, as given
   * @param executable those of the words that name an executable file
   */
  record Set(String master, List<String> words, List<String> executable) implements Order {
    public Set {
      words = List.copyOf(words);
      executable = List.copyOf(executable);
    }

    /** Without the words: they may hold a password. */
    @Override
    public String toString() {
      return "Set[" + master + "]";
    }
  }

  record FlushConfig() implements Order {}

  /**
   * {@code SENTINEL CONFIG SET}: all of it or nothing.
   *
   * @param words options and their values, as given
   */
  record ConfigSet(List<String> words) implements Order {
    public ConfigSet {
      words = List.copyOf(words);
    }

    /** Without the words: they may hold a password. */
    @Override
    public String toString() {
      return "ConfigSet";
    }
  }

  /** {@code SENTINEL DEBUG} with at least one word. */
  record Debug(List<String> words) implements Order {
    public Debug {
      words = List.copyOf(words);
    }
  }

  /** Replaces the simulated crashes, which are bits of Sentinel's flags. */
  record SimulateFailure(int flags) implements Order {
    public static final int AFTER_ELECTION = 1;
    public static final int AFTER_PROMOTION = 2;
    public static final int EXIT_STATUS = 99;
  }
}
