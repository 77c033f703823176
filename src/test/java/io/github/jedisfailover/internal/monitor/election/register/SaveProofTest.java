package io.github.jedisfailover.internal.monitor.election.register;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.monitor.wire.InfoParser;
import io.github.jedisfailover.topology.NodeAddress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class SaveProofTest {
  private static final Path SETTING =
      Path.of("src/test/resources/released/election/labels-and-pause/ignore-warnings.txt");
  private static final NodeAddress OTHER = new NodeAddress("10.0.0.9", 6379);
  private static final String MASTER = "role:master\r\n";
  private static final String REPLICA = "role:slave\r\nmaster_host:10.0.0.9\r\nmaster_port:1\r\n";

  private Register saved;
  private ElectionRecord record;
  private SaveProof proof;

  @BeforeEach
  void rewrite() throws IOException {
    saved = Register.parse(RewriteRule.ALLOWS + " " + Files.readString(SETTING));
    record = saved.record();
    proof = afterRewrite(saved.text()).orElseThrow();
  }

  @Test
  void holdsOnlyForTheSameProcessAndRole() {
    String setting = saved.withProof(proof).text();

    assertThat(heldBy(saved.runId(), MASTER, setting)).contains(proof);
    assertThat(heldBy("restarted", MASTER, setting)).isEmpty();
    assertThat(heldBy(saved.runId(), REPLICA, setting)).isEmpty();
    assertThat(heldBy(saved.runId(), MASTER, saved.text())).isEmpty();
  }

  @Test
  void coversAnotherTermButNoOtherContent() {
    assertThat(proof.covers(with(saved.promised() + 1, record))).isTrue();

    assertThat(
            List.of(
                with(saved.promised() + DecisiveState.TERM_GAP, record),
                with(saved.promised(), record.withPaused(!record.paused())),
                with(saved.promised(), record.withCopies(record.copies() + 1)),
                with(saved.promised(), record.with(Members.of(Set.of(OTHER)))),
                with(saved.promised(), record.withLabels(record.labels().subList(0, 2)))))
        .noneMatch(proof::covers)
        .allMatch(r -> heldBy(saved.runId(), MASTER, r.withProof(proof).text()).isEmpty());
  }

  @Test
  void coversTheAttachedReplicasOnlyOfALeaderThatSavesThem() {
    ElectionRecord labelled =
        withMark(record.withCopies(1).with(record.group().withAttached(List.of(OTHER))), true);
    ElectionRecord removed = labelled.with(labelled.group().withAttached(List.of()));
    SaveProof marked = afterRewrite(with(saved.promised(), labelled).text()).orElseThrow();
    SaveProof released =
        afterRewrite(with(saved.promised(), withMark(labelled, false)).text()).orElseThrow();

    assertThat(marked.covers(with(saved.promised(), labelled))).isTrue();
    assertThat(marked.covers(with(saved.promised(), removed))).isFalse();
    assertThat(released.covers(with(saved.promised(), withMark(removed, false)))).isTrue();
    assertThat(released.covers(with(saved.promised(), labelled))).isFalse();
  }

  private static ElectionRecord withMark(ElectionRecord r, boolean savesAttached) {
    return new ElectionRecord(
        r.groupId(),
        r.term(),
        r.sequence(),
        r.members(),
        r.copies(),
        r.downAfterMillis(),
        r.suspect(),
        r.confirmed(),
        r.currentEpoch(),
        r.group(),
        r.promotions(),
        r.labels(),
        r.paused(),
        savesAttached);
  }

  @Test
  void aNewPartOfTheDecisiveStateMustBeAddedToTheDigest() {
    assertThat(DecisiveState.class.getRecordComponents()).hasSize(9);
  }

  @Test
  void aRewriteProvesNothingIfAToolHadOverwrittenTheSetting() {
    assertThat(afterRewrite(RewriteRule.ALLOWS)).isEmpty();
  }

  /** Start scripts and the released ways to erase the state know only the existing words. */
  @Test
  void addsNoWordAndFewCharacters() {
    String setting = saved.withProof(proof).text();

    assertThat(Register.parse(setting).operatorWords()).isEqualTo(saved.operatorWords());
    assertThat(Register.parse(setting).record()).isEqualTo(record);
    assertThat(setting.length() - saved.text().length()).isLessThan(40);
  }

  private Register with(long promised, ElectionRecord next) {
    return new Register(saved.kind(), saved.operatorWords(), saved.runId(), 1, promised, next);
  }

  private Optional<SaveProof> afterRewrite(String setting) {
    return SaveProof.ofRewrite(saved.runId(), List.of(MASTER, List.of(Register.SETTING, setting)));
  }

  private static Optional<SaveProof> heldBy(String runId, String role, String setting) {
    String info = "run_id:" + runId + "\r\n" + role;
    return SaveProof.heldBy(
        new NodeReport(OTHER, InfoParser.parse(info), Register.parse(setting), null));
  }
}
