package io.github.jedisfailover.internal.monitor.core.state;

import static io.github.jedisfailover.internal.monitor.core.state.Times.NEVER;

import io.github.jedisfailover.internal.monitor.core.message.InfoReport;
import io.github.jedisfailover.internal.monitor.core.message.RequiredCommand;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Holds what the monitor knows about one run of a Redis server. A new run ID replaces it as a
 * whole.
 */
@NullMarked
public final class ServerProcess {
  /** Replicas acknowledge once a second, so an ordinary shutdown pauses for less than this. */
  private static final long ORDINARY_SHUTDOWN_MILLIS = 1_200;

  /** Empty before the first INFO. */
  final String runId;

  /** When this monitor first saw it. */
  public final long since;

  /** Whether this monitor saw another process at the same address before. */
  public final boolean restarted;

  public final Masterauth masterauth = new Masterauth();

  private @Nullable InfoReport info;
  private long infoAt = NEVER;
  private long answered;
  private long stoppingSince = NEVER;
  private boolean outdated;
  private boolean otherNode;
  private long loadingSince = NEVER;
  private @Nullable Map<RequiredCommand, RequiredCommand.Refusal> refusals;
  private long triedAt = NEVER;

  /** What the process has last reported about authentication. Unknown values are false. */
  public static final class Masterauth {
    public boolean present;
    public boolean missing;
    public boolean userAsked;
    public boolean needsPassword;

    /** Whether the log has reported that the setting is missing. */
    public boolean logged;
  }

  public ServerProcess(String runId, long since, boolean restarted) {
    this.runId = runId;
    this.since = since;
    this.restarted = restarted;
  }

  /** Its last INFO; {@code null} if there is none. */
  @Nullable InfoReport info() {
    return info;
  }

  long infoAt() {
    return infoAt;
  }

  /** The number of the request that its last INFO answered. */
  public long answered() {
    return answered;
  }

  public void read(InfoReport report, long number, long now) {
    info = report;
    stoppingSince = !report.isShuttingDown() ? NEVER : stoppingSince == NEVER ? now : stoppingSince;
    infoAt = now;
    answered = number;
    outdated = false;
  }

  /** Whether it has reported a shutdown for longer than replicas in sync need to acknowledge it. */
  public boolean isStopping() {
    return stoppingSince != NEVER && infoAt - stoppingSince >= ORDINARY_SHUTDOWN_MILLIS;
  }

  /** Whether its last INFO has reported a shutdown. */
  public boolean hasBegunShutdown() {
    return stoppingSince != NEVER;
  }

  /** Whether the master has changed its address, process or role since the last INFO. */
  public boolean isOutdated() {
    return outdated;
  }

  public void outdate() {
    outdated = true;
  }

  /** Whether it ran at the same time as a node whose host name leads to it now. */
  public boolean isOtherNode() {
    return otherNode;
  }

  public void markAsOtherNode(boolean other) {
    otherNode = other;
  }

  /** Discards the INFO of a former master, which does not describe it as a replica. */
  public void forgetInfo() {
    info = null;
    infoAt = NEVER;
    loadingSince = NEVER;
  }

  /** Sentinel's {@code master_reboot}: the master has not answered PING normally yet. */
  public boolean isRebooting() {
    return loadingSince != NEVER;
  }

  public boolean isRebootingLongerThan(long millis, long now) {
    return isRebooting() && now - loadingSince > millis;
  }

  public void beginReboot(long now) {
    loadingSince = now;
  }

  public void endReboot() {
    loadingSince = NEVER;
  }

  /** The commands of a failover that it would reject; {@code null} before they were tried. */
  public @Nullable Map<RequiredCommand, RequiredCommand.Refusal> refusals() {
    return refusals;
  }

  public long triedAt() {
    return triedAt;
  }

  public void tryCommands(long now) {
    triedAt = now;
  }

  public void rejects(Map<RequiredCommand, RequiredCommand.Refusal> all) {
    refusals = all;
  }
}
