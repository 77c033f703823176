package io.github.jedisfailover.acceptance.diagnostics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import io.github.jedisfailover.acceptance.fixture.Stage;
import io.github.jedisfailover.config.ElectionMode;
import io.github.jedisfailover.exceptions.SwitchoverFailedException;
import io.github.jedisfailover.testing.Access;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testsupport.LogLines;
import io.github.jedisfailover.testsupport.Release;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The caller and the log get the cause of an aborted switchover. */
class SwitchoverMessagesIT {
  @ParameterizedTest
  @EnumSource(names = {"VOTERS", "NODES"})
  void aRejectedPauseIsNamed(ElectionMode mode) {
    try (Stage stage = Stage.open(mode, Access.OPEN, 2);
        LogLines log = LogLines.from(Level.WARN)) {
      RedisNode master = stage.group().master();
      Release.assume7(master, "ACL rules that deny a subcommand");
      master.command("ACL", "SETUSER", "default", "-client|pause");
      String cause = "The master " + master.address() + " rejected CLIENT PAUSE (NOPERM ";

      // On a busy machine, an attempt can end earlier for another reason.
      await()
          .pollInSameThread()
          .untilAsserted(
              () ->
                  assertThatThrownBy(stage.client()::switchover)
                      .isInstanceOf(SwitchoverFailedException.class)
                      .hasMessageContaining("ABORTED -failover-abort-slave-timeout. " + cause)
                      .hasMessageNotContaining("does not answer"));

      await().until(() -> !log.with("The switchover was aborted. " + cause).isEmpty());
      assertThat(master.role()).isEqualTo("master");
    }
  }
}
