package io.github.jedisfailover.internal.monitor.election.register;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * The latest changes of a group's master, for operators. Its only effect on a decision is that a
 * new leader learns that the master is no longer new.
 *
 * <p>It accounts for ranges of configuration epochs. An epoch that it does not account for was
 * begun by a monitor that keeps no history, or its entry was lost.
 *
 * @param base the epoch up to which no entry is missing, except those that were too old
 * @param changes the oldest first
 */
@NullMarked
public record MasterHistory(long base, List<Change> changes) {
  public static final MasterHistory NONE = new MasterHistory(0, List.of());

  static final int MAX_CHANGES = 10;
  private static final long NEVER_CHANGED_MILLIS = Long.MAX_VALUE / 4;

  /**
   * One change of the master.
   *
   * @param formerEpoch the last epoch of the former master
   * @param epoch the first epoch of the new master
   * @param lastEpoch the last epoch that is known to have had the new master
   * @param seconds the time on the leader's clock, since 1970
   * @param cause why the former master was replaced, in words that can follow its address
   * @param leader the client that has led the change
   */
  public record Change(
      long formerEpoch,
      long epoch,
      long lastEpoch,
      long seconds,
      String former,
      String master,
      String cause,
      String leader) {
    Change until(long last) {
      return new Change(formerEpoch, epoch, last, seconds, former, master, cause, leader);
    }
  }

  /** Combines the nodes' copies. A copy may have a change that was never committed. */
  public static MasterHistory of(Collection<Register> registers, ElectionRecord record) {
    MasterHistory all = NONE;
    for (Register register : registers) {
      all = all.merge(register.history(record.groupId()).upTo(record.group().configEpoch()));
    }
    return all;
  }

  private MasterHistory upTo(long epoch) {
    return new MasterHistory(
        Math.min(base, epoch),
        changes.stream()
            .filter(change -> change.epoch <= epoch)
            .map(change -> change.until(Math.min(change.lastEpoch, epoch)))
            .toList());
  }

  /** Of two changes that follow the same epoch, only the later one was committed. */
  public MasterHistory merge(MasterHistory other) {
    long highestBase = Math.max(base, other.base);
    Map<Long, Change> byEpoch = new TreeMap<>();
    Stream.concat(changes.stream(), other.changes.stream())
        .filter(change -> change.epoch > highestBase)
        .forEach(
            change ->
                byEpoch.merge(change.epoch, change, (a, b) -> a.lastEpoch < b.lastEpoch ? b : a));
    List<Change> merged = new ArrayList<>();
    for (Change change : byEpoch.values()) {
      merged.removeIf(earlier -> earlier.epoch > change.formerEpoch);
      merged.add(change);
    }
    MasterHistory all = new MasterHistory(highestBase, List.copyOf(merged));
    while (all.changes.size() > MAX_CHANGES) {
      all = all.withoutOldest();
    }
    return all;
  }

  public MasterHistory with(Change change) {
    return merge(new MasterHistory(0, List.of(change)));
  }

  /** Notes that the same master continues in a later epoch, which is then no gap. */
  public MasterHistory withSameMaster(long formerEpoch, long epoch) {
    if (formerEpoch != knownEpoch(changes.size())) {
      return this;
    } else if (changes.isEmpty()) {
      return new MasterHistory(epoch, changes);
    }
    return with(changes.get(changes.size() - 1).until(epoch));
  }

  MasterHistory withoutOldest() {
    return new MasterHistory(changes.get(0).lastEpoch, changes.subList(1, changes.size()));
  }

  /**
   * Returns for how long the master of this epoch has had its role at least, or 0 if that is not
   * known. The result is as accurate as the clocks of this client and of the change's leader.
   */
  public long masterAgeMillis(long epoch, long wallSeconds) {
    if (knownEpoch(changes.size()) != epoch) {
      return 0;
    }
    return changes.isEmpty()
        ? NEVER_CHANGED_MILLIS
        : Math.max(0, wallSeconds - changes.get(changes.size() - 1).seconds - 1) * 1_000;
  }

  /** Returns the last epoch that the changes before this position account for. */
  public long knownEpoch(int position) {
    return position == 0 ? base : changes.get(position - 1).lastEpoch;
  }
}
