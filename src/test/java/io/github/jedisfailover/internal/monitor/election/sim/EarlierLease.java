package io.github.jedisfailover.internal.monitor.election.sim;

import io.github.jedisfailover.internal.monitor.election.register.ElectionRecord;
import io.github.jedisfailover.internal.monitor.election.register.Register;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Maintains the lease that a client of 0.10.0 reads from the registers, and that a leader must
 * await. A majority must hold one record that names the client's master and no suspicion.
 */
final class EarlierLease {
  private static final int POLL_MILLIS = 200;

  private EarlierLease() {}

  static void keep(ElectionWorld world, SimClient client) {
    if (!world.hasSentinel && client.master != null) {
      poll(world, client);
    }
    client.after(POLL_MILLIS, () -> keep(world, client));
  }

  private static void poll(ElectionWorld world, SimClient client) {
    Map<ElectionRecord, Set<NodeAddress>> holders = new HashMap<>();
    for (SimNode node : world.nodes) {
      if (node.isRunning() && client.talksWith(node, world.clock.now)) {
        Register register = Register.parse(node.setting);
        ElectionRecord record = register.record();
        if (record != null
            && register.runId().equals(node.runId)
            && register.promised() == record.term()) {
          holders.computeIfAbsent(record, any -> new HashSet<>()).add(node.address);
        }
      }
    }
    holders.forEach(
        (record, nodes) -> {
          if (RecordCheck.isQuorum(record, nodes) && grants(record, client)) {
            client.leaseUntil = Math.max(client.leaseUntil, world.clock.now + record.leaseMillis());
            world.count(Tally.LEASES, 1);
          }
        });
  }

  private static boolean grants(ElectionRecord record, SimClient client) {
    return record.master().equals(client.master.address)
        && client.process.admits(record.masterRunId())
        && record.confirmed()
        && !record.suspect();
  }
}
