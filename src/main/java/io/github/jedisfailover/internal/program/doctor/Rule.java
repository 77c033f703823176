package io.github.jedisfailover.internal.program.doctor;

import static io.github.jedisfailover.internal.program.doctor.Severity.DANGER;
import static io.github.jedisfailover.internal.program.doctor.Severity.NOTE;
import static io.github.jedisfailover.internal.program.doctor.Severity.WARNING;

import java.util.Locale;

/** Everything that the doctor looks for. */
public enum Rule {
  NO_MASTER(DANGER, true, "No reachable node is a master."),
  SEVERAL_MASTERS(DANGER, true, "More than one node is a master (split brain)."),
  DATA_UNDECIDED(DANGER, true, "The monitors have detached a replica to protect its data."),
  NODE_LEFT_OUT(DANGER, true, "The monitors refuse to make a node a replica."),
  NODE_SILENT(DANGER, true, "A node is unreachable."),
  ANSWER_REFUSED(
      DANGER, true, "A node or monitor returns an error: wrong credentials, permissions or port."),
  ADDRESS_UNREACHABLE(
      DANGER, true, "An announced address is unreachable from this host (NAT, containers)."),
  LINK_DOWN(DANGER, true, "A replica has no connection to its master."),
  WRITES_REFUSED(
      DANGER, true, "The master has fewer healthy replicas than `min-replicas-to-write`."),
  PERSISTENCE_FAILS(DANGER, true, "The last write to disk failed."),
  GROUP_UNKNOWN(DANGER, true, "A monitor does not watch the group."),
  MONITOR_SILENT(DANGER, true, "A monitor is unreachable."),
  MONITORS_DISAGREE(DANGER, true, "Monitors report different masters or epochs."),
  MONITOR_LISTS_DIFFER(DANGER, true, "Different lists of monitors can elect two masters."),
  MASTER_SEEN_DOWN(DANGER, true, "A monitor has marked the master as down."),
  QUORUM_UNREACHABLE(DANGER, true, "Too few monitors are reachable for a failover."),
  VOTES_WITHHELD(DANGER, true, "A monitor cannot vote: its state is missing or cannot be written."),
  NO_LEADER(DANGER, true, "No client leads node election."),
  TOO_FEW_REGISTERS(DANGER, true, "Too few nodes have a valid register to elect a leader."),
  REGISTER_FOREIGN(
      DANGER,
      true,
      "A server is not a node of this group, or has the election state of a later version."),
  NO_REPLICA(DANGER, false, "The master has no replica."),
  NO_CANDIDATE(DANGER, false, "All replicas have `replica-priority 0`."),
  FAILOVER_PREVENTED(
      DANGER, true, "The monitors report that no failover is possible, or that clients wait."),
  NO_PERSISTENCE(DANGER, false, "Persistence is off on the master."),
  REPLICA_WRITABLE(DANGER, false, "A node has `replica-read-only no`."),
  MASTERAUTH_MISSING(DANGER, false, "A node lacks `masterauth` although the group has a password."),
  OPEN_TO_ALL(DANGER, false, "A node accepts connections from other hosts without a password."),
  TOO_FEW_MONITORS(DANGER, false, "The group has fewer than three monitors."),
  QUORUM_NEEDS_ALL(DANGER, false, "The quorum requires every monitor."),
  MONITORS_ON_ONE_HOST(DANGER, false, "The loss of one host leaves no majority of monitors."),
  TOO_FEW_MEMBERS(DANGER, false, "Node election has fewer than three members."),
  MEMBERS_ON_ONE_HOST(DANGER, false, "The loss of one host leaves no majority for node election."),
  REGISTER_DAMAGED(WARNING, false, "A node's election state is damaged."),
  ELECTION_SUSPENDED(WARNING, false, "Sentinels or voters run beside node election."),
  FAILOVER_LIMITED(
      WARNING, false, "The monitors report a problem that does not prevent a failover."),
  UNMONITORED(WARNING, false, "No monitor watches the master."),
  MONITOR_PASSWORD_UNSET(WARNING, false, "A monitor needs no password on a non-loopback address."),
  COPIES_UNCOUNTED(WARNING, false, "`copies` is set on only some monitors."),
  STREAM_READER(WARNING, false, "A tool reads the master's replication stream."),
  MIN_REPLICAS_UNSET(WARNING, false, "`min-replicas-to-write` or `min-replicas-max-lag` is 0."),
  BACKLOG_SMALL(
      WARNING, false, "`repl-backlog-size` is at most 1 MiB, or under a minute of writes."),
  BACKLOG_LARGE(WARNING, false, "`repl-backlog-size` is at least half of `maxmemory`."),
  OUTPUT_BUFFER_SMALL(WARNING, false, "`client-output-buffer-limit replica` is too small."),
  REPLICA_OF_OTHER(WARNING, false, "A replica replicates from a node other than the master."),
  REPLICA_LAGGING(WARNING, false, "A replica is more than 10 s or the whole backlog behind."),
  REPLICA_AVOIDED(WARNING, false, "A replica has diverged, is stalled or has a wrong clock."),
  MASTER_DIVERGED(WARNING, false, "The master rejected a command while it was a replica."),
  SETTINGS_DIFFER(WARNING, false, "The nodes have different settings."),
  EVICTS_WHAT_IS_READ(
      WARNING,
      false,
      "The master's LRU or LFU eviction does not see other clients' reads on replicas."),
  CONFIG_NOT_KEPT(WARNING, false, "A node runs without a configuration file."),
  MODULES_REWRITTEN(
      WARNING, false, "`CONFIG REWRITE` can prevent a node with modules from restarting."),
  DISKLESS_LOAD(WARNING, false, "`repl-diskless-load swapdb` can delay node election."),
  CLOCKS_DIFFER(WARNING, false, "The nodes' clocks differ by more than 1 s."),
  VERSIONS_DIFFER(WARNING, false, "The nodes run different releases of Redis or Valkey."),
  QUORUM_BELOW_MAJORITY(WARNING, false, "The quorum is less than a majority of the monitors."),
  MONITORS_DIFFER(WARNING, false, "The monitors have different settings for the group."),
  MONITOR_UNKNOWN_TO_OTHERS(WARNING, false, "A monitor knows fewer monitors than the others do."),
  DOWN_AFTER_SHORT(WARNING, false, "`down-after-milliseconds` is below 500."),
  TILT(WARNING, false, "A monitor is in TILT mode after a pause or a clock jump."),
  MONITORS_SHARE_HOST(NOTE, false, "Monitors share a host, but a majority survives its loss."),
  MONITORS_UNSEEN(NOTE, false, "The group has monitors, but `--sentinels` was not given."),
  MAXMEMORY_UNSET(NOTE, false, "`maxmemory` is 0."),
  PASSWORD_UNSET(NOTE, false, "A node that listens beyond the loopback interface has no password."),
  REPLICATION_USER_SHARED(NOTE, false, "A node has no `masteruser` that is specific to its group."),
  FINAL_SNAPSHOT(NOTE, false, "A node with an append-only file saves a snapshot when it stops."),
  REPLICAS_FED_LATE(NOTE, false, "`repl-disable-tcp-nodelay yes` sends more reads to the master."),
  COPIES_IN_MEMORY(NOTE, false, "With `copies`, nodes acknowledge writes before they are on disk."),
  STATE_UNSAVED(
      NOTE, false, "A member does not save the election state in its configuration file."),
  REQUIREPASS_IGNORED(NOTE, false, "`requirepass` is set, but is not in force."),
  MAXCLIENTS_NEAR(NOTE, false, "A node uses at least 80% of `maxclients`."),
  APPENDONLY_OFF(NOTE, false, "A node has no append-only file."),
  SYNC_DELAYED(NOTE, false, "`repl-diskless-sync-delay` delays a full resynchronization."),
  MAX_LAG_LONG(NOTE, false, "`min-replicas-max-lag` is above 2."),
  UNREACHABLE_AFTER_UNSET(
      NOTE,
      false,
      "The leader has neither `unreachableAfter` nor `hungAfter`, and its `downAfter` is above 5 s."),
  TLS_NAME_UNANNOUNCED(
      NOTE, false, "With TLS and host names, a node has no `replica-announce-ip`."),
  START_ROLE_UNSEEN(
      NOTE, false, "With `copies`, servers must start as replicas. This cannot be checked."),
  ELECTION_UNSEEN(NOTE, false, "Node election was checked only in part."),
  SETTINGS_UNSEEN(NOTE, false, "`CONFIG GET` was rejected, so settings were not checked.");

  private final Severity severity;
  private final boolean acute;
  private final String summary;

  Rule(Severity severity, boolean acute, String summary) {
    this.severity = severity;
    this.acute = acute;
    this.summary = summary;
  }

  public Severity severity() {
    return severity;
  }

  /** Whether something is wrong now, and not only ready to go wrong. */
  public boolean acute() {
    return acute;
  }

  /** Whether {@code --fail-on} applies to it. Existing scripts predate the exceptions. */
  public boolean affectsExitStatus() {
    return this != REPLICATION_USER_SHARED
        && this != FINAL_SNAPSHOT
        && this != BACKLOG_LARGE
        && this != REPLICA_AVOIDED
        && this != MASTER_DIVERGED;
  }

  public String summary() {
    return summary;
  }

  /** As people and scripts write it: {@code no-master}. */
  public String code() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
