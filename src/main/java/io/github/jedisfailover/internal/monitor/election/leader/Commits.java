package io.github.jedisfailover.internal.monitor.election.leader;

import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.election.register.ElectionRecord;
import io.github.jedisfailover.internal.monitor.election.register.Members;
import io.github.jedisfailover.internal.monitor.election.register.NodeReport;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Enforces that the leader commits before it acts. Only this class raises the sequence, decides
 * that a record is committed, and releases the core's actions.
 *
 * <p>One proposal is pending at a time. A deposed leader's proposal stays pending for good, because
 * its successor has closed its connections to a majority (see {@link Seizure}). The actions that
 * depend on that proposal are therefore never released. A step that leaves the record unchanged
 * acts at once, and only the seizure fences it.
 */
@NullMarked
final class Commits {
  /** The registers on the nodes. */
  interface Store {
    /**
     * Sends the record to the holders that lack it.
     *
     * @param holders the record's members, with the addresses of this term
     * @param masterMustSave whether the master must rewrite its configuration file, because the
     *     record gives the master another address or name than the last committed one
     */
    void write(ElectionRecord record, Members holders, boolean masterMustSave);

    /** The nodes that have acknowledged the record, over connections that are still open. */
    List<NodeReport> acknowledging(ElectionRecord record);
  }

  /**
   * A record that a majority has just stored.
   *
   * @param before the previous commit; {@code null} for the first one of the term
   * @param released the core's actions that have waited for this commit
   * @param repairsAddresses whether the term must end, because its connections and its core use the
   *     former addresses
   */
  record Commit(
      @Nullable ElectionRecord before,
      ElectionRecord record,
      List<CoreAction> released,
      boolean repairsAddresses) {}

  /** The progress of the latest record. */
  private enum Stage {
    PROPOSED,
    SENT,
    COMMITTED
  }

  private final Store store;
  private final UnaryOperator<ElectionRecord> fit;
  private ElectionRecord latest;
  private Stage stage = Stage.PROPOSED;
  private List<CoreAction> withheld = List.of();
  private @Nullable ElectionRecord committed;
  private @Nullable ElectionRecord beforeRepair;

  /**
   * @param first the first proposal of the term
   * @param fit shortens a record for which a node has no room
   */
  Commits(ElectionRecord first, Store store, UnaryOperator<ElectionRecord> fit) {
    latest = first;
    this.store = store;
    this.fit = fit;
  }

  /** The pending proposal, or else the last commit. */
  ElectionRecord latest() {
    return latest;
  }

  /** The last commit; {@code null} before the first one of the term. */
  @Nullable ElectionRecord committed() {
    return committed;
  }

  /** The latest record with the addresses that this term's connections and core use. */
  ElectionRecord withAddressesInUse() {
    return Objects.requireNonNullElse(beforeRepair, latest);
  }

  boolean isPending() {
    return stage != Stage.COMMITTED;
  }

  /** Whether a proposal is pending that no majority has stored. */
  boolean awaitsNodes() {
    return isPending() && !withAddressesInUse().members().hasMajority(store.acknowledging(latest));
  }

  /**
   * Takes the result of one step of the core, and returns the actions that may run now. If the step
   * has changed the record, all of them wait for its {@link Commit}.
   */
  List<CoreAction> submit(ElectionRecord result, List<CoreAction> actions) {
    requireNothingPending();
    if (result.equals(latest)) {
      return actions;
    }
    proposeFitted(result);
    withheld = actions;
    return List.of();
  }

  /** Proposes the record with the next sequence number, even if nothing else has changed. */
  void propose(ElectionRecord changed) {
    requireNothingPending();
    latest = changed.next();
    stage = Stage.PROPOSED;
  }

  /** Proposes a record that may have grown too long for a node. */
  void proposeFitted(ElectionRecord changed) {
    propose(changed);
    latest = fit.apply(latest);
  }

  /** Proposes other addresses for the same nodes, as the last commit of the term. */
  void proposeRepair(ElectionRecord repaired) {
    proposeFitted(repaired);
    beforeRepair = committed;
  }

  /**
   * Adds a change to a proposal that has not been sent, or proposes it if nothing is pending.
   * Otherwise the change is skipped, because a sequence number must stand for one content. A repair
   * is never amended.
   */
  void amend(UnaryOperator<ElectionRecord> change) {
    if (stage == Stage.SENT || beforeRepair != null) {
      return;
    }
    ElectionRecord changed = change.apply(latest);
    if (stage == Stage.PROPOSED) {
      latest = changed;
    } else if (!changed.equals(latest)) {
      propose(changed);
    }
  }

  /** Sends the latest record to the members that lack it, also after its commit. */
  void send() {
    if (stage == Stage.PROPOSED) {
      stage = Stage.SENT;
    }
    store.write(
        latest,
        withAddressesInUse().members(),
        committed != null && beforeRepair == null && masterMustSave(committed));
  }

  /** Commits the pending proposal if a majority has stored it. Each commit is returned once. */
  Optional<Commit> finish() {
    if (stage != Stage.SENT || awaitsNodes()) {
      return Optional.empty();
    }
    Commit commit = new Commit(committed, latest, withheld, beforeRepair != null);
    committed = latest;
    stage = Stage.COMMITTED;
    withheld = List.of();
    return Optional.of(commit);
  }

  private void requireNothingPending() {
    if (isPending()) {
      throw new IllegalStateException("The previous proposal is not committed yet");
    }
  }

  /** A promoted node saves the record again if its host name becomes known after the promotion. */
  private boolean masterMustSave(ElectionRecord before) {
    return !before.master().equals(latest.master())
        || isPending()
            && latest.group().configEpoch() > 0
            && latest.group().nodes().names().containsValue(latest.master())
            && !before.group().nodes().names().containsValue(latest.master());
  }
}
