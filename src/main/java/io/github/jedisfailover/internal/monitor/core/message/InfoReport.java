package io.github.jedisfailover.internal.monitor.core.message;

import io.github.jedisfailover.internal.base.text.NodeInfo;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What one INFO reply says, as far as Sentinel reads it.
 *
 * @param runId empty if the line is missing
 * @param master whether {@code role:master} was seen; a reply without a role counts as a replica
 * @param replicas the nodes that a master lists
 * @param masterAddress where a replica replicates from; {@code null} for a master or if unreadable
 * @param linkUp {@code master_link_status:up}
 * @param syncing {@code master_sync_in_progress:1}
 * @param linkDownSeconds {@code master_link_down_since_seconds}; 0 if absent, -1 if it never synced
 * @param priority {@code slave_priority}, 100 if absent
 * @param offset {@code slave_repl_offset} of a replica, {@code master_repl_offset} of a master
 * @param announced {@code replica_announced}
 * @param inFailover whether {@code master_failover_state} shows a {@code FAILOVER} in progress
 * @param raw the whole text
 * @param data what it says of the data
 * @param signs what decides whether reads avoid a replica
 */
public record InfoReport(
    String runId,
    boolean master,
    List<NodeAddress> replicas,
    NodeAddress masterAddress,
    boolean linkUp,
    boolean syncing,
    long linkDownSeconds,
    int priority,
    long offset,
    boolean announced,
    boolean inFailover,
    String raw,
    Data data,
    Signs signs) {
  public InfoReport {
    replicas = List.copyOf(replicas);
  }

  /**
   * @param acknowledged the offset of each of {@code replicas}, or -1 if it is not online
   * @param clockMillis the server's wall clock; 0 if unknown
   * @param errorReplies {@code unexpected_error_replies}; 0 if unknown
   * @param errors from a later query; {@code null} if there was none
   */
  public record Signs(
      List<Long> acknowledged, long clockMillis, long errorReplies, @Nullable ErrorCounts errors) {
    public static final Signs NONE = new Signs(List.of(), 0, 0);

    public Signs(List<Long> acknowledged, long clockMillis, long errorReplies) {
      this(acknowledged, clockMillis, errorReplies, null);
    }

    /** Returns -1 if the offset of the replica at this index is unknown. */
    public long acknowledgedBy(int index) {
      return index < acknowledged.size() ? acknowledged.get(index) : -1;
    }
  }

  /** Whether it pauses writes until its replicas have caught up, and then exits. */
  public boolean isShuttingDown() {
    return raw.contains("shutdown_in_milliseconds:");
  }

  /** A count that grows while a replica receives data. Redis 6.2 reports only an offset. */
  public long replicationInput() {
    NodeInfo info = NodeInfo.parse(raw);
    return info.number("total_net_repl_input_bytes")
        .orElse(info.number("slave_read_repl_offset").orElse(offset));
  }

  /** The same reply, with other addresses for its master and its replicas. */
  public InfoReport withAddresses(NodeAddress upstream, List<NodeAddress> listed) {
    return with(upstream, listed, signs);
  }

  /** The same reply, with the counters of a later query. */
  public InfoReport withErrors(ErrorCounts errors) {
    return with(
        masterAddress,
        replicas,
        new Signs(signs.acknowledged(), signs.clockMillis(), signs.errorReplies(), errors));
  }

  /** Whether a failed command may be replicated: by a module, or as a script of Redis 6. */
  public boolean replicatesFailures() {
    return isRedis6() || NodeInfo.hasModules(raw);
  }

  private InfoReport with(NodeAddress upstream, List<NodeAddress> listed, Signs newSigns) {
    return new InfoReport(
        runId,
        master,
        listed,
        upstream,
        linkUp,
        syncing,
        linkDownSeconds,
        priority,
        offset,
        announced,
        inFailover,
        raw,
        data,
        newSigns);
  }

  /** Whether {@code CONFIG REWRITE} would add {@code loadmodule} lines to the server's file. */
  public boolean rewritesModules() {
    return !isRedis6() && NodeInfo.parse(raw).rewritesModules();
  }

  public boolean hasConfigFile() {
    return !NodeInfo.parse(raw).field("config_file").isEmpty();
  }

  public boolean isRedis6() {
    return raw.startsWith("redis_version:6.", raw.indexOf("redis_version:"));
  }

  /** A replica of Redis 6 that cannot save replies MISCONF only after its promotion. */
  public boolean hidesDiskError() {
    return !master && isRedis6() && hasDiskError();
  }

  /** Redis keeps the status after the append-only file is turned off, but then ignores it. */
  public boolean hasAppendError() {
    return raw.contains("aof_enabled:1") && raw.contains("aof_last_write_status:err");
  }

  /** Whether the last write to the snapshot or to the append-only file has failed. */
  private boolean hasDiskError() {
    return raw.contains("rdb_last_bgsave_status:err") || hasAppendError();
  }

  /**
   * What a node holds. Nodes of one history hold the same up to their offsets.
   *
   * @param history {@code master_replid}; empty if unknown
   * @param keys in all databases, -1 if unknown
   * @param loading whether it still reads its data from disk
   * @param offset {@code master_repl_offset}: how far it is in its history; a replica of Redis 6.2
   *     in the middle of a copy says nonsense in {@code slave_repl_offset}
   * @param former {@code master_replid2}, the history that this one continues; empty if there is
   *     none
   * @param formerUntil how far it continues that one
   * @param startup how this process began
   */
  public record Data(
      String history,
      long keys,
      boolean loading,
      long offset,
      String former,
      long formerUntil,
      Startup startup) {
    public static final Data UNKNOWN = new Data("", -1, false);

    public Data(String history, long keys, boolean loading) {
      this(history, keys, loading, 0, "", 0, Startup.UNKNOWN);
    }

    public boolean empty() {
      return keys == 0;
    }

    public boolean some() {
      return keys > 0;
    }

    public boolean sameHistory(Data other) {
      return !history.isEmpty() && history.equals(other.history);
    }

    /** Whether its history proves that it has all that the other one has. */
    public boolean covers(Data other) {
      return sameHistory(other) && offset >= other.offset
          || continues(other) && formerUntil >= other.offset;
    }

    /** Whether this one continues the other's history, however far. */
    public boolean continues(Data other) {
      return !former.isEmpty() && former.equals(other.history);
    }
  }

  /**
   * @param appendOnly whether each write goes to a file that is read at the start
   * @param loaded 0 if it started without data: the size of the append-only file, or without one
   *     the number of keys in the last snapshot that it loaded; -1 if the server does not report it
   * @param uptimeSeconds of the process
   */
  public record Startup(boolean appendOnly, long loaded, long uptimeSeconds) {
    public static final Startup UNKNOWN = new Startup(false, -1, 0);
  }
}
