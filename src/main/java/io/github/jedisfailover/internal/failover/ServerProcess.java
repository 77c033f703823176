package io.github.jedisfailover.internal.failover;

import static io.github.jedisfailover.internal.failover.Times.NEVER;

import java.util.Map;

/** What is known of one run of a Redis server. A new run id replaces it as a whole. */
final class ServerProcess {
  /** Empty before the first INFO. */
  final String runId;

  /** When this monitor first saw it. */
  final long since;

  /** Whether this monitor saw another process at the same address before. */
  final boolean restarted;

  private InfoReport info;
  private long infoAt = NEVER;
  private long answered;
  private boolean outdated;
  private long loadingSince = NEVER;
  private Map<Need, Need.Refusal> refusals;
  private long triedAt = NEVER;

  ServerProcess(String runId, long since, boolean restarted) {
    this.runId = runId;
    this.since = since;
    this.restarted = restarted;
  }

  /** Its last INFO; {@code null} if there is none. */
  InfoReport info() {
    return info;
  }

  long infoAt() {
    return infoAt;
  }

  /** The number of the request that its last INFO answered. */
  long answered() {
    return answered;
  }

  void read(InfoReport report, long number, long now) {
    info = report;
    infoAt = now;
    answered = number;
    outdated = false;
  }

  /** Whether the master has changed its address, process or role since the last INFO. */
  boolean isOutdated() {
    return outdated;
  }

  void outdate() {
    outdated = true;
  }

  /** What a master reported says nothing about it as a replica. */
  void forgetInfo() {
    info = null;
    infoAt = NEVER;
    loadingSince = NEVER;
  }

  /** Sentinel's {@code master_reboot}: the master has not answered PING normally yet. */
  boolean isRebooting() {
    return loadingSince != NEVER;
  }

  boolean isRebootingLongerThan(long millis, long now) {
    return isRebooting() && now - loadingSince > millis;
  }

  void beginReboot(long now) {
    loadingSince = now;
  }

  void endReboot() {
    loadingSince = NEVER;
  }

  /** The commands of a failover that it would reject; {@code null} before they were tried. */
  Map<Need, Need.Refusal> refusals() {
    return refusals;
  }

  long triedAt() {
    return triedAt;
  }

  void tryCommands(long now) {
    triedAt = now;
  }

  void rejects(Map<Need, Need.Refusal> all) {
    refusals = all;
  }
}
