package io.github.jedisfailover.internal.program.sentinel.conf;

import io.github.jedisfailover.internal.monitor.core.settings.MasterSettings;
import java.util.List;
import java.util.Objects;

/**
 * One monitored master: what an operator sets and what the monitor remembers.
 *
 * @param address where it is; while a failover is past its promotion, the new master's
 * @param options what an operator sets
 * @param memory what must survive a restart
 */
public record MasterConf(ConfAddress address, MasterSettings options, Memory memory) {
  public MasterConf {
    Objects.requireNonNull(address, "address");
    Objects.requireNonNull(options, "options");
    Objects.requireNonNull(memory, "memory");
  }

  /** A master that was just added with {@code SENTINEL MONITOR}. */
  public static MasterConf monitor(String name, ConfAddress address, int quorum) {
    return new MasterConf(address, new MasterSettings(name, quorum), Memory.NONE);
  }

  /** Case-sensitive. */
  public String name() {
    return options.name();
  }

  public MasterConf withOptions(MasterSettings newOptions) {
    return new MasterConf(address, newOptions, memory);
  }

  public MasterConf withMemory(ConfAddress newAddress, Memory newMemory) {
    return new MasterConf(newAddress, options, newMemory);
  }

  /**
   * What must survive a restart.
   *
   * @param configEpoch epoch of the failover that made this the master; unsigned
   * @param leaderEpoch epoch of the last vote given for this master; unsigned
   * @param replicas every replica ever seen; a promoted one stands here with the old master's
   *     address
   * @param peers every other voter that told its id
   */
  public record Memory(
      long configEpoch, long leaderEpoch, List<ConfAddress> replicas, List<Peer> peers) {
    /** Nothing yet. */
    public static final Memory NONE = new Memory(0, 0, List.of(), List.of());

    public Memory {
      replicas = List.copyOf(replicas);
      peers = List.copyOf(peers);
    }
  }

  /** Another voter and its id. */
  public record Peer(ConfAddress address, String id) {}
}
