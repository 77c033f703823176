package io.github.jedisfailover.acceptance.safety;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.internal.monitor.store.FirstState;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.MonitorProcess;
import io.github.jedisfailover.topology.NodeAddress;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Checks the documented procedure for replacing a lost monitor with one at a new address. The
 * master is killed each time one of the other monitors is down to get the new list.
 */
class ReplacedVoterIT {
  private final RedisServers servers = RedisServers.open();
  private final RedisGroup group = servers.group(2);
  private final List<MonitorProcess> all = new ArrayList<>();

  @AfterEach
  void end() {
    all.forEach(MonitorProcess::close);
    servers.close();
  }

  private MonitorProcess start(NodeAddress voter, List<NodeAddress> voters) {
    MonitorProcess process =
        MonitorProcess.start(
            new MonitorProcess.Spec(
                voters,
                voter,
                group.addresses(),
                2,
                Duration.ofSeconds(1),
                Duration.ofSeconds(5),
                servers.scratch("voter-" + voter.port()),
                0,
                List.of()));
    all.add(process);
    return process;
  }

  private NodeAddress address() {
    return new NodeAddress(RedisServers.LOOPBACK, servers.ports().any(RedisServers.LOOPBACK));
  }

  private void awaitVotes(NodeAddress voter) {
    await("votes of " + voter)
        .until(
            () -> Files.exists(servers.scratch("voter-" + voter.port()).resolve("monitor.state")));
  }

  private RedisNode failOver(MonitorProcess... left) {
    RedisNode old = group.master();
    old.kill();
    RedisNode next = group.awaitMasterOtherThan(old);
    for (MonitorProcess voter : left) {
      await(voter.address() + " follows")
          .until(() -> voter.master().equals(Optional.of(next.address())));
    }
    old.startAsReplicaOf(next);
    group.awaitInSync(next);
    return next;
  }

  @Test
  void failoverWorksWhileEachMonitorRestartsWithTheNewList() {
    NodeAddress one = address();
    NodeAddress two = address();
    NodeAddress gone = address();
    NodeAddress fresh = address();
    List<NodeAddress> before = List.of(one, two, gone);
    List<NodeAddress> after = List.of(one, two, fresh);
    before.forEach(v -> FirstState.store(servers.scratch("voter-" + v.port())));
    List<MonitorProcess> old = before.stream().map(v -> start(v, before)).toList();
    old.forEach(MonitorProcess::awaitMaster);
    old.get(2).kill();

    MonitorProcess next = start(fresh, after).awaitMaster();
    awaitVotes(fresh);
    old.get(0).end();
    failOver(old.get(1), next);
    MonitorProcess first = start(one, after).awaitMaster();
    old.get(1).end();
    RedisNode master = failOver(first, next);
    MonitorProcess second = start(two, after).awaitMaster();
    await("all agree").until(() -> second.master().equals(Optional.of(master.address())));
    assertThat(second.epoch()).isEqualTo(next.epoch());
  }
}
