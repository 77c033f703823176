package io.github.jedisfailover.internal.monitor.election.leader;

import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.Target;
import io.github.jedisfailover.internal.monitor.election.context.Context;
import io.github.jedisfailover.internal.monitor.election.message.ElectionInput;
import io.github.jedisfailover.internal.monitor.election.register.EndangeredReplicas;
import io.github.jedisfailover.internal.monitor.election.register.NodeReport;
import io.github.jedisfailover.internal.monitor.election.register.Registers;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/**
 * Detaches the {@link EndangeredReplicas} while too few nodes can vote for the leader that would do
 * so. The next leader attaches or promotes them.
 *
 * <p>A detachment removes no data, so it needs no majority. It must not undo a promotion, however.
 * Each replica is therefore seized and then read again, and every other participant outranks this
 * one.
 */
@NullMarked
public final class LeaderlessDetachment implements Seizure.Owner {
  private final Context context;
  private final Map<NodeAddress, Seizure> seizures = new TreeMap<>();
  private final Map<NodeAddress, NodeReport> surveyed = new TreeMap<>();

  public LeaderlessDetachment(Context context) {
    this.context = context;
  }

  /** Takes a survey that has found no majority. */
  public void begin(Registers registers) {
    int copies =
        registers
            .newest()
            .map(record -> record.copies())
            .orElse(context.wish().among(context.seeds().size()));
    if (copies == 0) {
      return; // Without durable writes, clients may use the restarted master with its replicas.
    }
    for (NodeReport master : registers.where(node -> node.info().master())) {
      for (NodeReport replica : EndangeredReplicas.of(master, registers)) {
        if (!seizures.containsKey(replica.address())) {
          surveyed.put(replica.address(), replica);
          seizures.put(replica.address(), new Seizure(context, replica.address(), this));
        }
      }
    }
  }

  /** Must be called in each step. */
  public void advance() {
    for (Seizure seizure : List.copyOf(seizures.values())) {
      if (seizure.isSeized() && seizure.channel.outstanding() == 0) {
        seizure.channel.send(
            List.of(NodeReport.INFO, NodeReport.READ), replies -> detach(seizure, replies));
      }
    }
  }

  private void detach(Seizure seizure, List<Object> replies) {
    NodeAddress node = seizure.channel.node();
    if (NodeReport.of(node, replies.get(0), replies.get(1))
        .filter(again -> objection(again).isEmpty())
        .isEmpty()) {
      end(seizure);
      return;
    }
    context.log(
        CoreAction.Level.WARNING,
        "Detaching the replica %s, because its master has restarted and may lack writes. No leader can be elected until more nodes return"
            .formatted(node));
    seizure.channel.execute(
        new CoreAction.Detach(new Target.Redis(context.settings().name(), node)));
    seizure.channel.send(List.of(List.of("PING")), pong -> end(seizure));
  }

  private void end(Seizure seizure) {
    seizure.channel.close();
    seizures.remove(seizure.channel.node());
  }

  /** Ends all attempts, because this participant is about to seize the nodes as a candidate. */
  public void cancel() {
    List.copyOf(seizures.values()).forEach(this::end);
  }

  @Override
  public String rank() {
    return "2" + context.id();
  }

  @Override
  public boolean insists() {
    return false;
  }

  @Override
  public String objection(NodeReport node) {
    NodeReport before = surveyed.get(node.address());
    boolean unchanged =
        before != null
            && before.runId().equals(node.runId())
            && before.register().equals(node.register())
            && EndangeredReplicas.isWaiting(node);
    return unchanged ? "" : "it has changed since the survey";
  }

  @Override
  public Collection<Seizure> seizures() {
    return seizures.values();
  }

  @Override
  public void lost(Seizure seizure, ElectionInput.LinkLost loss) {
    seizures.remove(seizure.channel.node());
  }
}
