package io.github.jedisfailover.internal.monitor.election.leader;

import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import io.github.jedisfailover.internal.monitor.core.message.Order;
import io.github.jedisfailover.internal.monitor.election.context.Context;
import io.github.jedisfailover.internal.monitor.election.identity.AddressRepair;
import io.github.jedisfailover.internal.monitor.election.register.ElectionRecord;
import io.github.jedisfailover.internal.monitor.election.register.Members;
import io.github.jedisfailover.internal.monitor.election.register.NodeReport;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Keeps the record's members, {@code copies}, labels and addresses up to date. */
@NullMarked
final class GroupMaintenance {
  /** How long no client must have asked for the record's {@code copies} before they are lowered. */
  private static final long LOWER_COPIES_MILLIS = 60_000;

  private static final long OWN_TICKET = -1;

  private final Context context;
  private final LeaderLinks links;
  private final NodeLabels labels;
  private final LeaderAddresses addresses;
  private final Commits commits;
  private final BooleanSupplier noFailoverRuns;
  private final MembershipRule membership = new MembershipRule();
  private long copiesWantedAt;

  GroupMaintenance(
      Context context,
      LeaderLinks links,
      NodeLabels labels,
      LeaderAddresses addresses,
      Commits commits,
      BooleanSupplier noFailoverRuns) {
    this.context = context;
    this.links = links;
    this.labels = labels;
    this.addresses = addresses;
    this.commits = commits;
    this.noFailoverRuns = noFailoverRuns;
    copiesWantedAt = context.now();
  }

  /**
   * Proposes the second of the two commits that change the members. A default {@code copies}
   * shrinks with them, because the remaining replicas could not survive another loss with it.
   */
  void finishMemberChange() {
    ElectionRecord record = commits.latest();
    ElectionRecord next = record.with(Members.of(record.members().next()));
    int copies = wantedCopies(next);
    boolean shrinks = copies < record.copies() && wantedCopies(record) >= record.copies();
    commits.propose(shrinks ? next.withCopies(copies) : next);
  }

  private int wantedCopies(ElectionRecord record) {
    return Stream.concat(Stream.of(context.wish()), links.wishes(record.members()))
        .mapToInt(record::copiesFor)
        .reduce(0, Math::max);
  }

  /** Proposes at most one change, or else returns a reset if the core must forget replicas. */
  Optional<CoreInput> advance() {
    ElectionRecord record = commits.latest();
    links.compareKeyspaceEvents(record);
    List<NodeReport> responsive = links.responsive();
    Set<NodeAddress> configured = context.configured(record);
    Members target =
        new Members(
            record.members().current(),
            membership.target(record, responsive, configured, context.now()));
    int copies = wantedCopies(record);
    copiesWantedAt = copies >= record.copies() ? context.now() : copiesWantedAt;
    if (target.isChanging() && target.hasMajority(responsive)) {
      commits.proposeFitted(record.with(target));
    } else if (copies > record.copies() && isMasterHealthy(record)
        || context.now() - copiesWantedAt >= LOWER_COPIES_MILLIS) {
      commits.propose(record.withCopies(copies));
    } else if (membership.shouldForgetReplicas(record, configured, context.now())
        && isMasterHealthy(record)) {
      membership.forgotReplicas(context.now());
      return Optional.of(
          new CoreInput.Operator(OWN_TICKET, new Order.Reset(List.of(context.settings().name()))));
    } else if (record.confirmed() && isMasterHealthy(record)) {
      maintainIdentities(record);
    }
    return Optional.empty();
  }

  /** The labels and the addresses change only while the recorded master is in use. */
  private void maintainIdentities(ElectionRecord record) {
    ElectionRecord labelled = labels.update(record);
    if (!labelled.labels().equals(record.labels())) {
      commits.propose(labelled);
      return;
    }
    labels.saveToConfigFiles(record);
    Map<NodeAddress, NodeAddress> repairs = addresses.repairs(record, links.responsive());
    if (!repairs.isEmpty()) {
      commits.proposeRepair(AddressRepair.apply(record, repairs));
    } else {
      addresses.replaceNames(record, links);
    }
  }

  private boolean isMasterHealthy(ElectionRecord record) {
    return links
            .carrier(record.master())
            .filter(link -> link.seizure().report().runId().equals(record.masterRunId()))
            .isPresent()
        && noFailoverRuns.getAsBoolean();
  }
}
