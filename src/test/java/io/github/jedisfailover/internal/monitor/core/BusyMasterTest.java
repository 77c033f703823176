package io.github.jedisfailover.internal.monitor.core;

import static io.github.jedisfailover.internal.monitor.core.Script.MASTER;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests when a master that runs a script is marked as down, with a downAfter of one second. */
class BusyMasterTest {
  private static final String BUSY = "BUSY Redis is busy running a script.";

  private final Script world = new Script(true);

  @Test
  void aKilledScriptDoesNotMarkTheMasterDown() {
    runUntilKill();
    world.pongs.clear();
    world.run(5_000);

    assertThat(world.events()).doesNotContain("+sdown");
  }

  @Test
  void eachScriptIsKilledAlthoughTheMasterWasNeverDown() {
    runUntilKill();
    world.pongs.clear();
    world.run(500);
    world.actions.clear();

    runUntilKill();

    assertThat(world.events()).doesNotContain("+sdown");
  }

  @Test
  void aScriptThatFollowsAKilledOneWithoutAGapIsKilledAfterItsOwnTime() {
    runUntilKill();
    world.run(800); // The next script starts only when the kill has taken effect.
    answerKill("OK");

    world.run(900);
    assertThat(world.all(CoreAction.KillScript.class)).hasSize(1);
    world.run(1_200);

    assertThat(world.all(CoreAction.KillScript.class)).hasSize(2);
    assertThat(world.all(CoreAction.Note.class))
        .filteredOn(note -> note.text().contains("Sending SCRIPT KILL"))
        .hasSize(2);
  }

  @Test
  void aRefusedKillIsRepeatedSilentlyBecauseAnotherScriptMayHaveFollowed() {
    runUntilKill();
    answerKill("UNKILLABLE Sorry the script already executed write commands");
    world.run(900);
    assertThat(world.all(CoreAction.KillScript.class)).hasSize(1);

    world.run(800);

    assertThat(world.all(CoreAction.KillScript.class)).hasSize(2);
    assertThat(world.events()).contains("+sdown").doesNotContain("-sdown");
    assertThat(world.all(CoreAction.Note.class))
        .filteredOn(note -> note.text().contains("Sending SCRIPT KILL"))
        .hasSize(1);
  }

  @Test
  void theMasterIsDownSoonAfterAFailedKill() {
    runUntilKill();
    answerKill("UNKILLABLE Sorry the script already executed write commands");
    world.run(250);

    assertThat(world.events()).contains("+sdown");
  }

  @Test
  void theWaitForAnUnansweredKillIsBounded() {
    runUntilKill();
    world.silent.add(MASTER);
    world.run(6_000);

    assertThat(world.events()).contains("+sdown");
  }

  @Test
  void aLateBusyReplyDoesNotWithdrawAVotersVerdict() {
    world.silent.add(MASTER);
    world.run(1_500);
    world.silent.clear();
    runUntilKill();
    world.run(500);

    assertThat(world.events()).contains("+sdown").doesNotContain("-sdown");
  }

  @Test
  void theTimeThatAPingWaitedBehindABlockedRequestCounts() {
    world.silent.add(MASTER);
    world.run(900);
    world.give(new CoreInput.PingSent(Script.redis(MASTER)));
    world.give(new CoreInput.Pong(Script.redis(MASTER), BUSY));
    world.run(100);
    assertThat(world.all(CoreAction.KillScript.class)).isEmpty();

    world.run(150);

    assertThat(world.all(CoreAction.KillScript.class)).hasSize(1);
  }

  @Test
  void aBusyReplyStandsWhileTheMasterRarelyReplies() {
    world.silent.add(MASTER);
    world.give(new CoreInput.Pong(Script.redis(MASTER), BUSY));
    world.run(5_500);

    assertThat(world.all(CoreAction.KillScript.class)).hasSize(1);
    assertThat(world.events()).doesNotContain("+sdown");
  }

  @Test
  void busyRepliesDoNotShowThatAKillHasFailed() {
    runUntilKill();
    world.run(2_000);

    assertThat(world.events()).doesNotContain("+sdown");
  }

  @ParameterizedTest
  @ValueSource(strings = {"OK", "NOTBUSY No scripts in execution right now."})
  void theMasterMayReplyLateAfterItsScriptHasEnded(String reply) {
    runUntilKill();
    answerKill(reply);
    world.silent.add(MASTER);
    world.run(4_000);

    assertThat(world.events()).doesNotContain("+sdown");
  }

  @Test
  void aLostKillIsSentAgainWithoutProlongingTheWait() {
    runUntilKill();
    world.run(4_000);
    answerKill("");
    world.run(2_100);

    assertThat(world.all(CoreAction.KillScript.class)).hasSize(2);
    assertThat(world.events()).contains("+sdown");
  }

  @Test
  void aMissingPermissionIsLoggedOnce() {
    runUntilKill();
    answerKill("NOPERM this user has no permissions to run the 'script|kill' command");
    answerKill("NOPERM this user has no permissions to run the 'script|kill' command");

    assertThat(world.all(CoreAction.Note.class))
        .filteredOn(note -> note.text().contains("+script|kill"))
        .extracting(CoreAction.Note::level)
        .containsExactly(CoreAction.Level.WARNING);
  }

  private void answerKill(String reply) {
    world.give(new CoreInput.KillAnswered(Script.redis(MASTER), reply));
  }

  private void runUntilKill() {
    world.pongs.put(MASTER, BUSY);
    long end = world.now + 2_000;
    while (world.now < end && world.all(CoreAction.KillScript.class).isEmpty()) {
      world.run(SentinelCore.TICK_MILLIS);
    }
    assertThat(world.all(CoreAction.KillScript.class)).hasSize(1);
  }
}
