package io.github.jedisfailover.acceptance.safety;

import static io.github.jedisfailover.testing.LocalMonitors.NAME;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.acceptance.fixture.Stage;
import io.github.jedisfailover.config.FailoverConfig;
import io.github.jedisfailover.testing.LocalMonitors;
import io.github.jedisfailover.testing.LocalVoter;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import org.junit.jupiter.api.Test;

/** A voter without a state directory restarts while two nodes report the role master. */
class VoterWithoutStateIT {
  @Test
  void usesTheMasterOfTheOtherVoters() {
    try (RedisServers servers = RedisServers.open();
        LocalMonitors monitors = LocalMonitors.builder(servers).memory(false).start()) {
      RedisNode master = servers.start();
      RedisNode other = servers.start();
      other.kill();
      FailoverConfig group =
          FailoverConfig.builder()
              .masterName(NAME)
              .nodes(master.address(), other.address())
              .build();
      monitors.voters().forEach(voter -> voter.watch(group));
      monitors.voters().forEach(voter -> awaitMaster(voter, master));
      // It refuses to become a replica, so the two masters remain.
      other.start("--user", "default", "on", "nopass", "~*", "+@all", "-replicaof", "-slaveof");

      LocalVoter restarted = monitors.voters().get(0);
      restarted.stop();
      restarted.start();

      awaitMaster(restarted, master);
      assertThat(other.role()).isEqualTo("master");
    }
  }

  private static void awaitMaster(LocalVoter voter, RedisNode master) {
    await().until(() -> Stage.knows(voter.view(NAME), master));
  }
}
