package io.github.jedisfailover.internal.monitor.core.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.monitor.core.Script;
import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import org.junit.jupiter.api.Test;

class MasterauthWarningTest {
  private final Script world = new Script(true);

  @Test
  void repeatedChecksLogOneWarning() {
    CoreInput reply = new CoreInput.MasterauthRead(Script.redis(Script.MASTER), true, true, true);

    assertThat(world.give(reply)).hasAtLeastOneElementOfType(CoreAction.Note.class);
    assertThat(world.give(reply)).isEmpty();
  }

  @Test
  void aNodeWithoutAPasswordIsReportedOnceAnotherNodeNeedsOne() {
    CoreInput open = new CoreInput.MasterauthRead(Script.redis(Script.MASTER), true, false, false);
    CoreInput locked =
        new CoreInput.MasterauthRead(Script.redis(Script.REPLICA_1), true, true, true);

    assertThat(world.give(open)).isEmpty();
    assertThat(world.give(locked).toString())
        .contains("Node " + Script.MASTER, "Node " + Script.REPLICA_1);
  }
}
