package io.github.jedisfailover.internal.monitor.core;

import static io.github.jedisfailover.internal.monitor.core.Script.GROUP;
import static io.github.jedisfailover.internal.monitor.core.Script.MASTER;
import static io.github.jedisfailover.internal.monitor.core.Script.PEER_1;
import static io.github.jedisfailover.internal.monitor.core.Script.REPLICA_1;
import static io.github.jedisfailover.internal.monitor.core.Script.REPLICA_2;
import static io.github.jedisfailover.internal.monitor.core.Script.peer;
import static io.github.jedisfailover.internal.monitor.core.Script.redis;
import static io.github.jedisfailover.internal.monitor.core.TestNode.ID;
import static io.github.jedisfailover.internal.monitor.core.TestNode.OFFSET;

import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import io.github.jedisfailover.internal.monitor.core.message.GroupRecord;
import io.github.jedisfailover.internal.monitor.core.message.InfoReport.Data;
import io.github.jedisfailover.internal.monitor.core.message.InfoReport.Startup;
import io.github.jedisfailover.internal.monitor.core.message.PersistentState;
import io.github.jedisfailover.internal.monitor.core.message.RecordReply;
import io.github.jedisfailover.internal.monitor.core.settings.Departures;
import io.github.jedisfailover.internal.monitor.core.settings.MasterSettings;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.List;
import java.util.Map;

/** A {@link Script} with a master and two replicas that hold the same data, and common events. */
public final class TestGroup {
  public static final MasterSettings SETTINGS = new MasterSettings(GROUP, 2, 1_000, 5_000, 1);
  public static final PersistentState NO_STATE = new PersistentState("me", 0, List.of());
  public static final List<NodeAddress> NODES = List.of(MASTER, REPLICA_1, REPLICA_2);

  public static final Data SYNCED =
      new Data(ID, 7, false, OFFSET, "", 0, new Startup(false, 0, 3_600));
  public static final Data EMPTY = new Data("empty", 0, false, 0, "", 0, new Startup(false, 0, 0));
  public static final Data FROM_AOF =
      new Data("aof", 7, false, 0, "", 0, new Startup(true, 500, 0));

  /** A server that started empty and was written to by other clients. */
  public static final Data FOREIGN =
      new Data("foreign", 9, false, 0, "", 0, new Startup(false, 0, 3_600));

  public final Script script;
  private final MasterSettings settings;

  /** The monitor does not watch the group until {@link #watch} is called. */
  public TestGroup(
      MasterSettings settings, PersistentState stored, boolean remembers, Departures departures) {
    this.settings = settings;
    this.script = Script.idle(stored, remembers, departures);
    NODES.forEach(node -> script.data.put(node, SYNCED));
  }

  public static TestGroup running() {
    return running(SETTINGS, Departures.ALL);
  }

  public static TestGroup running(MasterSettings settings, Departures departures) {
    TestGroup group = new TestGroup(settings, NO_STATE, true, departures);
    group.watch();
    group.run(2_500);
    return group;
  }

  /** A new monitor process with the stored state of this one, among the same servers. */
  public TestGroup restartMonitor() {
    TestGroup next = new TestGroup(settings, stored(), true, Departures.ALL);
    Script to = next.script;
    to.data.putAll(script.data);
    to.restarts.putAll(script.restarts);
    to.linkDown.putAll(script.linkDown);
    to.strays.putAll(script.strays);
    to.silent.addAll(script.silent);
    to.reportMaster.clear();
    to.reportMaster.addAll(script.reportMaster);
    to.followed = script.followed;
    to.listed = script.listed;
    return next;
  }

  public void watch() {
    watch(List.of(), Map.of());
  }

  void watch(List<NodeAddress> seeds, Map<NodeAddress, NodeAddress> names) {
    script.give(new CoreInput.Watch(settings, MASTER, seeds, true, names));
  }

  public void run(long millis) {
    script.run(millis);
  }

  /** Runs while the first peer, and so a majority, names this master in this epoch. */
  public void runConfirmed(long millis, long epoch, NodeAddress master) {
    for (long left = millis; left > 0; left -= 500) {
      script.hello(PEER_1, epoch, master, epoch);
      run(500);
    }
  }

  public void disconnect(NodeAddress node) {
    script.silent.add(node);
    script.give(new CoreInput.LinkDown(redis(node), "reset"));
  }

  public void reconnect(NodeAddress node) {
    script.silent.removeIf(node::equals);
    script.give(new CoreInput.LinkUp(redis(node)));
  }

  public void restart(NodeAddress node, Data data) {
    disconnect(node);
    script.restarts.merge(node, 1, Integer::sum);
    script.data.put(node, data);
    reconnect(node);
  }

  public void restartAsMaster(NodeAddress node, Data data) {
    script.reportMaster.add(node);
    restart(node, data);
  }

  public void cutReplicationLinks() {
    List.of(REPLICA_1, REPLICA_2).forEach(node -> script.linkDown.putIfAbsent(node, 0L));
  }

  public void restartMaster(Data data) {
    cutReplicationLinks();
    restart(MASTER, data);
  }

  /** The master stops answering for longer than {@code downAfter}. */
  public void loseMaster() {
    cutReplicationLinks();
    disconnect(MASTER);
    run(1_100);
  }

  /** The first peer agrees that the master is down, and this monitor starts an election. */
  public void stand() {
    script.give(new CoreInput.PeerAnswered(peer(PEER_1), GROUP, true, "*", 0));
    run(200);
  }

  public void receiveVote(long epoch) {
    script.give(new CoreInput.PeerAnswered(peer(PEER_1), GROUP, true, "me", epoch));
  }

  public void elect(long epoch) {
    stand();
    receiveVote(epoch);
    run(400);
  }

  /** The node becomes a master, and the other replicas follow it. */
  public void promote(NodeAddress node) {
    script.reportMaster.add(node);
    script.followed = node;
    script.listed = script.listed.stream().filter(other -> !other.equals(node)).toList();
    script.linkDown.clear();
    script.strays.clear();
    script.info(node);
  }

  /** The nodes that were sent {@code REPLICAOF NO ONE}. */
  public List<NodeAddress> promoted() {
    return script.all(CoreAction.MakeMaster.class).stream().map(a -> a.target().address()).toList();
  }

  /** The nodes that were reconfigured as replicas. */
  public List<NodeAddress> demoted() {
    return script.all(CoreAction.MakeReplicaOf.class).stream()
        .map(a -> a.target().address())
        .toList();
  }

  /** The replicas that were pointed to this address without a change of their configuration. */
  public List<NodeAddress> pointedTo(NodeAddress upstream) {
    return script.all(CoreAction.Follow.class).stream()
        .filter(a -> a.master().equals(upstream))
        .map(a -> a.target().address())
        .toList();
  }

  public boolean clientsWait() {
    return script.process().held();
  }

  PersistentState stored() {
    List<CoreAction.Persist> all = script.all(CoreAction.Persist.class);
    return all.get(all.size() - 1).state();
  }

  public PersistentState.Group storedGroup() {
    return stored().group(GROUP).orElseThrow();
  }

  public GroupRecord storedRecord() {
    return storedGroup().nodes().record();
  }

  public static RecordReply acceptance(long epoch, String runId) {
    return new RecordReply(epoch, new GroupRecord(runId, "", true, Map.of()), true);
  }
}
