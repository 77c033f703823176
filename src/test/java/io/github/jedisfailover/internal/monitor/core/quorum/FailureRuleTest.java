package io.github.jedisfailover.internal.monitor.core.quorum;

import static io.github.jedisfailover.internal.monitor.core.Script.MASTER;
import static io.github.jedisfailover.internal.monitor.core.Script.PEER_1;
import static io.github.jedisfailover.internal.monitor.core.Script.PEER_2;
import static io.github.jedisfailover.internal.monitor.core.Script.REPLICA_1;
import static io.github.jedisfailover.internal.monitor.core.Script.REPLICA_2;
import static io.github.jedisfailover.internal.monitor.core.Script.peer;
import static io.github.jedisfailover.internal.monitor.core.Script.redis;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.monitor.core.Script;
import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.CoreAction.CalledDown;
import io.github.jedisfailover.internal.monitor.core.message.CoreAction.CalledDown.Evidence;
import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import io.github.jedisfailover.internal.monitor.core.message.CoreInput.LinkDown;
import io.github.jedisfailover.internal.monitor.core.message.CoreInput.LinkDown.Sign;
import io.github.jedisfailover.internal.monitor.core.message.InfoReport;
import io.github.jedisfailover.internal.monitor.core.settings.MasterOption;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A master that has exited is marked down immediately. Other failures take {@code downAfter}. */
class FailureRuleTest {
  private static final long GRACE = 10_000;

  private Script s = new Script(true);

  private void see(Sign... signs) {
    for (Sign sign : signs) {
      s.give(new LinkDown(redis(MASTER), "Connection refused", sign));
    }
  }

  private void cutReplicationLinks(long secondsAgo) {
    s.linkDown.put(REPLICA_1, secondsAgo);
    s.linkDown.put(REPLICA_2, secondsAgo);
  }

  private void masterExits() {
    s.silent.add(MASTER);
    cutReplicationLinks(0);
    see(Sign.CLOSED, Sign.REFUSED, Sign.REFUSED);
  }

  private void agree(String leader) {
    s.give(new CoreInput.PeerAnswered(peer(PEER_1), Script.GROUP, true, leader, 1));
  }

  private boolean isDown() {
    return s.events().contains("+sdown");
  }

  /** Each row gives how the connection ended and the results of two attempts to reconnect. */
  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "killed or shut down,                       CLOSED, REFUSED, REFUSED, lost, at once",
    "a firewall refuses this monitor,           CLOSED, REFUSED, REFUSED, well, later",
    "the same and lets open connections be,     NONE,   REFUSED, REFUSED, well, later",
    "maxclients is reached,                     CLOSED, NONE,    NONE,    well, later",
    "frozen,                                    NONE,   NONE,    NONE,    well, later",
    "packets are dropped,                       NONE,   NONE,    NONE,    lost, later",
    "docker-proxy is there and the server gone, CLOSED, NONE,    NONE,    lost, later",
    "the server is back before the second look, CLOSED, REFUSED, NONE,    lost, later",
    "the host was away and starts,              NONE,   REFUSED, REFUSED, lost, later",
  })
  void theMasterIsDownImmediatelyOnlyIfAllEvidenceShowsAnExit(
      String story, Sign end, Sign first, Sign second, String replicas, String down) {
    s.silent.add(MASTER);
    if (replicas.equals("lost")) {
      cutReplicationLinks(0);
    }
    see(end, first, second);

    assertThat(isDown()).isEqualTo(down.equals("at once"));
    s.run(1_100);
    assertThat(isDown()).isTrue();
  }

  @Test
  void oneRefusedConnectionDoesNotProveAnExit() {
    cutReplicationLinks(0);
    see(Sign.CLOSED, Sign.REFUSED);
    s.run(500);
    assertThat(isDown()).isFalse();
  }

  @Test
  void oneReplicaThatIsStillLinkedDelaysExitDetection() {
    cutReplicationLinks(0);
    s.linkDown.remove(REPLICA_2);
    see(Sign.CLOSED, Sign.REFUSED, Sign.REFUSED);
    s.run(100);
    assertThat(isDown()).isFalse();

    s.linkDown.put(REPLICA_2, 0L); // The replica was busy and is queried again.
    s.run(50);
    assertThat(isDown()).isTrue();
  }

  @Test
  void aReplicaThatCannotBeReachedIsNotWaitedFor() {
    s.silent.add(REPLICA_2);
    s.give(new LinkDown(redis(REPLICA_2), "end of stream", Sign.CLOSED));
    masterExits();
    assertThat(isDown()).isTrue();
  }

  @Test
  void anExitIsNotDetectedWithoutAReachableReplica() {
    s.silent.add(REPLICA_1);
    s.silent.add(REPLICA_2);
    s.give(new LinkDown(redis(REPLICA_1), "end of stream", Sign.CLOSED));
    s.give(new LinkDown(redis(REPLICA_2), "end of stream", Sign.CLOSED));
    masterExits();
    s.run(500);
    assertThat(isDown()).isFalse();
  }

  @Test
  void replicationLinksThatWereAlreadyDownDoNotProveAnExit() {
    cutReplicationLinks(60);
    see(Sign.CLOSED, Sign.REFUSED, Sign.REFUSED);
    s.run(500);
    assertThat(isDown()).isFalse();
  }

  @Test
  void evidenceFromBeforeAPauseOfTheMonitorMustBeConfirmed() {
    s.silent.add(REPLICA_1); // This replica answers late.
    s.silent.add(MASTER);
    cutReplicationLinks(0);
    see(Sign.CLOSED, Sign.REFUSED, Sign.REFUSED);
    s.now += 1_500;
    s.give(new CoreInput.Tick());
    s.info(REPLICA_1);
    assertThat(isDown()).isFalse();

    see(Sign.REFUSED);
    assertThat(isDown()).as("still not there").isTrue();
  }

  @Test
  void anExitLeadsToAPromotionWithoutDelay() {
    masterExits();
    agree("*");
    assertThat(s.events()).contains("+odown", "+try-failover");
    assertThat(s.all(CalledDown.class))
        .containsExactly(new CalledDown(redis(MASTER), Evidence.ENDED));
    agree("me");
    assertThat(s.all(CoreAction.MakeMaster.class)).hasSize(1);
    assertThat(s.published().version().configEpoch()).isZero();
  }

  /** A monitor queries its peers as soon as it detects the exit, possibly before they detect it. */
  @Test
  void aPeersQueryMakesTheMonitorQueryItsPeersUntilItHasAQuorum() {
    masterExits();
    s.actions.clear();
    s.give(new CoreInput.PeerAsked(1, MASTER, 0, "*"));
    assertThat(s.all(CoreAction.AnswerPeer.class))
        .containsExactly(new CoreAction.AnswerPeer(1, true, "*", 0));
    assertThat(s.all(CoreAction.AskPeer.class)).hasSize(2);

    agree("*");
    s.actions.clear();
    s.give(new CoreInput.PeerAsked(2, MASTER, 0, "*"));
    assertThat(s.all(CoreAction.AskPeer.class)).as("a quorum is known").isEmpty();
  }

  @Test
  void theSecondVoterWaitsBrieflyBeforeItStartsAnElection() {
    s = new Script(List.of(PEER_1, Script.ME, PEER_2));
    s.run(2_000); // Until then, an earlier voter in the list may have the same ID.
    masterExits();
    agree("*");
    s.run(125);
    assertThat(s.events()).contains("+odown").doesNotContain("+try-failover");
    s.run(50);
    assertThat(s.events()).contains("+try-failover");
  }

  @Test
  void aDisconnectedVoterDoesNotDelayTheElection() {
    s = new Script(List.of(PEER_2, Script.ME, PEER_1));
    s.give(new LinkDown(peer(PEER_2), "end of stream", Sign.CLOSED));
    masterExits();
    agree("*");
    assertThat(s.events()).contains("+try-failover");
  }

  @Test
  void aRestartedMasterIsNoLongerMarkedDown() {
    masterExits();
    s.silent.clear();
    s.restarts.put(MASTER, 1);
    s.linkDown.clear();
    s.give(new CoreInput.LinkUp(redis(MASTER)));
    s.run(100);
    assertThat(s.master().instance().flags()).isEqualTo("master");
  }

  @Test
  void restartGraceDelaysTheElection() {
    s = Script.with(MasterOption.RESTART_GRACE, GRACE);
    masterExits();
    s.run(GRACE - 100);
    agree("*");
    assertThat(s.events()).contains("+odown").doesNotContain("+try-failover");
    s.run(200);
    agree("me");
    assertThat(s.events()).contains("+selected-slave");
  }

  @Test
  void aMasterThatReturnsWithinRestartGraceIsNotReplaced() {
    s = Script.with(MasterOption.RESTART_GRACE, GRACE);
    masterExits();
    s.run(GRACE / 2);
    agree("*");
    s.silent.clear();
    s.restarts.put(MASTER, 1);
    s.linkDown.clear();
    s.give(new CoreInput.LinkUp(redis(MASTER)));
    s.run(2 * GRACE);
    assertThat(s.events()).contains("+odown", "+reboot").doesNotContain("+try-failover");
    assertThat(s.all(CoreAction.MakeMaster.class)).isEmpty();
    assertThat(s.published().master().orElseThrow().reachable()).isTrue();
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "a proxy accepts connections for the server, NONE,    NONE",
    "the server listens again at once,           REFUSED, NONE",
    "the replicas have not confirmed the exit,   REFUSED, REFUSED",
  })
  void restartGraceAppliesWithoutAConfirmedExit(String situation, Sign first, Sign second) {
    s = Script.with(MasterOption.RESTART_GRACE, GRACE);
    s.silent.add(MASTER);
    see(Sign.CLOSED, first, second);
    assertElectionStartsAfter(GRACE);
  }

  @Test
  void aClosedConnectionToALiveMasterDoesNotShortenALaterGrace() {
    s = Script.with(MasterOption.RESTART_GRACE, GRACE);
    see(Sign.CLOSED);
    s.give(new CoreInput.LinkUp(redis(MASTER)));
    s.run(GRACE / 2);
    masterExits();
    assertElectionStartsAfter(GRACE);
  }

  @Test
  void aClosedConnectionToALiveMasterDoesNotDelayALaterFailover() {
    s = Script.with(MasterOption.RESTART_GRACE, GRACE);
    see(Sign.CLOSED);
    s.give(new CoreInput.LinkUp(redis(MASTER)));
    s.run(100);
    s.silent.add(MASTER);
    s.run(1_600);
    agree("*");
    assertThat(s.events()).contains("+try-failover");
  }

  @Test
  void restartGraceStartsDuringTilt() {
    s = Script.with(MasterOption.RESTART_GRACE, 60_000);
    s.now += 2_500;
    masterExits();
    assertElectionStartsAfter(60_000);
    assertThat(s.events()).contains("+tilt", "-tilt");
  }

  @Test
  void aSecondCrashDuringLoadingNeitherShortensNorExtendsTheGrace() {
    s =
        Script.with(
            settings ->
                settings
                    .with(MasterOption.RESTART_GRACE, GRACE)
                    .with(MasterOption.REBOOT_DOWN_AFTER, 3_000));
    masterExits();
    s.silent.clear();
    s.restarts.put(MASTER, 1);
    s.pongs.put(MASTER, "LOADING Redis is loading the dataset in memory");
    s.data.put(MASTER, new InfoReport.Data("one", -1, true));
    s.give(new CoreInput.LinkUp(redis(MASTER)));
    s.run(2_000);

    s.silent.add(MASTER);
    cutReplicationLinks(2);
    see(Sign.CLOSED, Sign.NONE);

    assertElectionStartsAfter(GRACE - 2_000);
  }

  private void assertElectionStartsAfter(long millis) {
    s.run(millis - 100);
    agree("*");
    assertThat(s.events()).contains("+odown").doesNotContain("+try-failover");
    s.run(200);
    assertThat(s.events()).contains("+try-failover");
  }

  /** A supervisor does not restart a server that merely stops responding. */
  @Test
  void restartGraceDoesNotApplyToAnUnresponsiveMaster() {
    s = Script.with(MasterOption.RESTART_GRACE, GRACE);
    s.silent.add(MASTER);
    s.run(1_600);
    agree("*");
    agree("me");
    s.run(100);
    assertThat(s.events()).contains("+selected-slave");
  }
}
