package io.github.jedisfailover.internal.monitor.core;

import static io.github.jedisfailover.internal.monitor.core.Script.GROUP;
import static io.github.jedisfailover.internal.monitor.core.Script.MASTER;
import static io.github.jedisfailover.internal.monitor.core.Script.REPLICA_1;
import static io.github.jedisfailover.internal.monitor.core.Script.REPLICA_2;
import static io.github.jedisfailover.internal.monitor.core.Script.redis;
import static io.github.jedisfailover.internal.monitor.core.TestGroup.FROM_AOF;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import io.github.jedisfailover.internal.monitor.core.message.CoreInput.LinkDown.Sign;
import io.github.jedisfailover.internal.monitor.core.message.InfoReport.Data;
import io.github.jedisfailover.internal.monitor.core.settings.MasterOption;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** With TLS, a leader sees a move of the master only as another process under the same name. */
class MasterWatchedByNameTest {
  private static final NodeAddress NAME = new NodeAddress("redis-0", 7000);

  private final Script s = Script.elected();

  @BeforeEach
  void start() {
    s.aliases.put(NAME, MASTER);
    s.followed = NAME;
    TestGroup.NODES.forEach(node -> s.data.put(node, TestGroup.SYNCED));
    s.give(
        new CoreInput.Watch(
            TestGroup.SETTINGS.with(MasterOption.QUORUM, 1),
            NAME,
            List.of(NAME, REPLICA_1, REPLICA_2),
            true,
            Map.of()));
    s.run(2_500);
  }

  @Test
  void theSuccessorOfASilentMasterIsAcceptedAfterTheLeases() {
    replaceMaster(Sign.NONE, FROM_AOF);
    assertThat(s.process().held()).isTrue();

    expireLeases();
    assertThat(s.process().held()).isFalse();
    assertThat(s.all(CoreAction.Suspect.class)).endsWith(new CoreAction.Suspect(false));
  }

  @Test
  void aReplicaOfASilentMasterIsDetachedAtOnceAndPromotedAfterTheLeases() {
    replaceMaster(Sign.NONE, TestGroup.EMPTY);
    assertThat(s.strays).containsEntry(REPLICA_1, CoreAction.Detach.NOBODY);
    assertThat(s.all(CoreAction.MakeMaster.class)).isEmpty();

    expireLeases();
    assertThat(s.all(CoreAction.MakeMaster.class)).hasSize(1);
  }

  @Test
  void theSuccessorOfAMasterThatClosedItsConnectionIsAcceptedAtOnce() {
    replaceMaster(Sign.CLOSED, FROM_AOF);

    assertThat(s.process().admits(TestNode.runId(MASTER, 1))).isTrue();
  }

  private void replaceMaster(Sign sign, Data data) {
    s.give(new CoreInput.LinkDown(redis(NAME), "lost", sign));
    s.linkDown.putAll(Map.of(REPLICA_1, 0L, REPLICA_2, 0L));
    s.restarts.put(MASTER, 1);
    s.data.put(MASTER, data);
    s.give(new CoreInput.LinkUp(redis(NAME)));
    s.run(400);
  }

  private void expireLeases() {
    assertThat(s.all(CoreAction.Suspect.class)).endsWith(new CoreAction.Suspect(true));
    s.give(new CoreInput.LeasesExpired(GROUP));
    s.run(200);
  }
}
