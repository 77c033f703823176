package io.github.jedisfailover.internal.monitor.election.leader;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.PersistentState;
import io.github.jedisfailover.internal.monitor.core.message.Target;
import io.github.jedisfailover.internal.monitor.election.identity.AddressRepair;
import io.github.jedisfailover.internal.monitor.election.register.ElectionRecord;
import io.github.jedisfailover.internal.monitor.election.register.LabelledNode;
import io.github.jedisfailover.internal.monitor.election.register.Members;
import io.github.jedisfailover.internal.monitor.election.register.NodeReport;
import io.github.jedisfailover.internal.monitor.election.register.Register;
import io.github.jedisfailover.internal.monitor.wire.InfoParser;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class CommitsTest {
  private static final NodeAddress A = NodeAddress.parse("127.0.0.1:7001");
  private static final NodeAddress B = NodeAddress.parse("127.0.0.1:7002");
  private static final NodeAddress C = NodeAddress.parse("127.0.0.1:7003");
  private static final NodeAddress D = NodeAddress.parse("127.0.0.1:7004");
  private static final Members MEMBERS = Members.of(Set.of(A, B, C));
  private static final ElectionRecord FIRST =
      new ElectionRecord(
          "id", 1, 0, MEMBERS, 0, 1_000, false, true, 0, group(A), List.of(), List.of(), false,
          true);
  private static final List<CoreAction> PROMOTION =
      List.of(new CoreAction.MakeMaster(new Target.Redis("g", B), false));

  private final Nodes nodes = new Nodes();
  private final Commits commits = new Commits(FIRST, nodes, record -> record.withLabels(List.of()));

  private static final class Nodes implements Commits.Store {
    final Map<NodeAddress, ElectionRecord> stored = new HashMap<>();
    List<NodeAddress> reachable = List.of();
    boolean masterSaves;

    @Override
    public void write(ElectionRecord record, Members holders, boolean masterMustSave) {
      reachable.stream().filter(holders.all()::contains).forEach(node -> stored.put(node, record));
      masterSaves = masterMustSave;
    }

    @Override
    public List<NodeReport> acknowledging(ElectionRecord record) {
      return stored.keySet().stream()
          .filter(node -> record.equals(stored.get(node)))
          .map(
              node ->
                  new NodeReport(
                      node,
                      InfoParser.parse("run_id:%040d".formatted(node.port())),
                      Register.parse(""),
                      null))
          .toList();
    }
  }

  private static PersistentState.Group group(NodeAddress master) {
    return new PersistentState.Group("g", master, 0, 0, List.of(), List.of());
  }

  private Optional<Commits.Commit> storeOn(NodeAddress... reachable) {
    nodes.reachable = List.of(reachable);
    commits.send();
    return commits.finish();
  }

  @Test
  void theFirstRecordOfATermNeedsAMajority() {
    assertThat(storeOn(A)).isEmpty();
    assertThat(commits.committed()).isNull();

    assertThat(storeOn(B)).contains(new Commits.Commit(null, FIRST, List.of(), false));
    assertThat(commits.isPending()).isFalse();
  }

  @Test
  void aLeaderWithAMinorityReleasesNoPromotion() {
    storeOn(A, B, C);

    assertThat(commits.submit(FIRST.withFlags(true, true), PROMOTION)).isEmpty();
    assertThat(storeOn(B)).isEmpty();
    assertThat(commits.committed()).isEqualTo(FIRST);
  }

  @Test
  void aCommitReleasesItsActionsOnce() {
    storeOn(A, B);
    ElectionRecord suspect = FIRST.withFlags(true, true);
    commits.submit(suspect, PROMOTION);

    assertThat(storeOn(B, C)).contains(new Commits.Commit(FIRST, suspect.next(), PROMOTION, false));
    assertThat(storeOn(A)).isEmpty();
    assertThat(nodes.stored).containsEntry(A, suspect.next());
    commits.propose(commits.latest());
    assertThat(storeOn(A, B).orElseThrow().released()).isEmpty();
  }

  @Test
  void aStepWithAnEqualRecordNeedsNoCommit() {
    storeOn(A, B);

    assertThat(commits.submit(FIRST.withFlags(false, true), PROMOTION)).isEqualTo(PROMOTION);
    assertThat(commits.isPending()).isFalse();
  }

  @Test
  void nothingOvertakesAPendingProposal() {
    assertThatIllegalStateException().isThrownBy(() -> commits.submit(FIRST, PROMOTION));
    assertThatIllegalStateException().isThrownBy(() -> commits.propose(FIRST));
  }

  @Test
  void anUnchangedProposalNeedsNewAcknowledgements() {
    storeOn(A, B, C);
    commits.propose(FIRST);

    assertThat(storeOn(A)).isEmpty();
    assertThat(storeOn(B).orElseThrow().record().sequence()).isEqualTo(1);
  }

  @Test
  void aChangeOfMembersNeedsBothMajorities() {
    storeOn(A, B);
    commits.propose(FIRST.with(new Members(MEMBERS.current(), Set.of(A, B, D))));

    assertThat(storeOn(A, C)).isEmpty();
    assertThat(storeOn(D)).isPresent();
  }

  @Test
  void aProposalCanBeAmendedOnlyUntilItIsSent() {
    commits.amend(record -> record.withPaused(true));
    storeOn(A);
    commits.amend(record -> record.withCopies(1));

    assertThat(storeOn(B).orElseThrow().record()).isEqualTo(FIRST.withPaused(true));
  }

  @Test
  void anAmendmentOfACommitIsANewProposal() {
    storeOn(A, B);
    commits.amend(record -> record.withPaused(false));
    assertThat(commits.isPending()).isFalse();

    commits.amend(record -> record.withPaused(true));
    assertThat(storeOn(A, B).orElseThrow().record()).isEqualTo(FIRST.withPaused(true).next());
  }

  @Test
  void theResultOfAStepIsShortenedToFit() {
    storeOn(A, B);
    commits.submit(
        FIRST.withLabels(List.of(new LabelledNode("a", A, false, List.of()))), List.of());

    assertThat(commits.latest()).isEqualTo(FIRST.next());
  }

  @Test
  void aNewMasterSavesTheRecordUntilItIsCommitted() {
    storeOn(A, B);
    commits.propose(FIRST.with(group(B)));

    storeOn(B, C);
    assertThat(nodes.masterSaves).isTrue();
    storeOn(A);
    assertThat(nodes.masterSaves).isFalse();
  }

  @Test
  void aRepairIsCommittedAtTheFormerAddresses() {
    storeOn(A, B);
    ElectionRecord repaired = AddressRepair.apply(FIRST, Map.of(A, D));
    commits.proposeRepair(repaired);
    commits.amend(record -> record.withPaused(true));

    assertThat(storeOn(A, B)).contains(new Commits.Commit(FIRST, repaired.next(), List.of(), true));
    assertThat(commits.withAddressesInUse()).isEqualTo(FIRST);
    assertThat(nodes.masterSaves).isFalse();
  }
}
