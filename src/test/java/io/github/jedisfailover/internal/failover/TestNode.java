package io.github.jedisfailover.internal.failover;

import static io.github.jedisfailover.internal.failover.Script.MASTER;
import static io.github.jedisfailover.internal.failover.Script.REPLICA_1;
import static io.github.jedisfailover.internal.failover.Script.REPLICA_2;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.failover.GroupRecord.Member;
import io.github.jedisfailover.internal.failover.GroupRecord.Role;
import io.github.jedisfailover.internal.failover.InfoReport.Data;
import io.github.jedisfailover.internal.failover.InfoReport.Startup;
import io.github.jedisfailover.topology.NodeAddress;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/** Builds the INFO of one node for the tests of the decision tables. */
final class TestNode {
  /** The recorded replication ID. */
  static final String ID = "recorded";

  static final long OFFSET = 1_000;
  static final NodeAddress OUTSIDER = new NodeAddress("10.0.7.7", 7000);

  /** A durable group with an accepted master and two replicas. */
  static final GroupRecord RECORD =
      new GroupRecord(
          runId(MASTER, 0),
          ID,
          true,
          Map.of(
              REPLICA_1, new Member(runId(REPLICA_1, 0), Role.REPLICA, false),
              REPLICA_2, new Member(runId(REPLICA_2, 0), Role.REPLICA, false)));

  private final NodeAddress address;
  private String runId;
  private NodeAddress upstream;
  private List<NodeAddress> replicas = List.of();
  private boolean linkUp;
  private long linkDownSeconds;
  private int priority = 100;
  private long offset = OFFSET;
  private boolean resumable = true;
  private String id = ID;
  private String formerId = "";
  private long formerOffset;
  private long keys = 7;
  private boolean appendOnly;
  private long loaded;
  private long uptimeSeconds = 3_600;
  private boolean loading;
  private boolean inFailover;
  private boolean obeys = true;
  private boolean takesWrites = true;

  private TestNode(NodeAddress address) {
    this.address = address;
    this.runId = runId(address, 0);
  }

  /** The run id that {@link Script} reports after this many restarts. */
  static String runId(NodeAddress address, int restarts) {
    return "run-" + address.host() + "-" + restarts;
  }

  static TestNode acceptedMaster() {
    return new TestNode(MASTER).listing(REPLICA_1, REPLICA_2);
  }

  /** A replica that has all data and has just lost its link to the master. */
  static TestNode replica(NodeAddress address) {
    return new TestNode(address).replicaOf(MASTER);
  }

  /** A master that has just started without data. */
  static TestNode emptyMaster(NodeAddress address) {
    return new TestNode(address).restarted().id("new-" + address.host()).offset(0).keys(0);
  }

  /** A master that has just loaded an append-only file, which holds no replication ID. */
  static TestNode aofMaster(NodeAddress address) {
    return emptyMaster(address).keys(7).aof(500);
  }

  /** A master that has just loaded a snapshot with the recorded ID, as from Redis 7.0 on. */
  static TestNode snapshotMaster(NodeAddress address, long savedOffset) {
    return emptyMaster(address).keys(7).loaded(7).offset(savedOffset).former(ID, savedOffset);
  }

  TestNode restarted() {
    linkDownSeconds = upstream == null ? 0 : -1;
    return process(runId(address, 1)).uptime(0);
  }

  /** Restarts a replica without its data. */
  TestNode emptied() {
    return restarted().id("new-" + address.host()).offset(0).keys(0).withoutPosition();
  }

  /** Applies {@code REPLICAOF NO ONE}. */
  TestNode promoted() {
    upstream = null;
    return former(id, offset).id("promoted-" + address.host());
  }

  TestNode replicaOf(NodeAddress master) {
    upstream = master;
    return listing();
  }

  TestNode listing(NodeAddress... nodes) {
    replicas = List.of(nodes);
    return this;
  }

  TestNode linked() {
    linkUp = true;
    return linkDown(0);
  }

  TestNode linkDown(long seconds) {
    linkDownSeconds = seconds;
    return this;
  }

  /** Reports {@code slave_repl_offset:1}. */
  TestNode withoutPosition() {
    resumable = false;
    return this;
  }

  TestNode process(String value) {
    runId = value;
    return this;
  }

  TestNode priority(int value) {
    priority = value;
    return this;
  }

  TestNode offset(long value) {
    offset = value;
    return this;
  }

  TestNode id(String value) {
    id = value;
    return this;
  }

  TestNode former(String value, long until) {
    formerId = value;
    formerOffset = until;
    return this;
  }

  TestNode keys(long count) {
    keys = count;
    return this;
  }

  TestNode aof(long bytes) {
    appendOnly = true;
    return loaded(bytes);
  }

  /** Sets the number of keys loaded from a snapshot; Redis 6.2 does not report it (-1). */
  TestNode loaded(long count) {
    loaded = count;
    return this;
  }

  TestNode uptime(long seconds) {
    uptimeSeconds = seconds;
    return this;
  }

  TestNode loading() {
    loading = true;
    return this;
  }

  TestNode inFailover() {
    inFailover = true;
    return this;
  }

  TestNode rejectingCommands() {
    obeys = false;
    return this;
  }

  TestNode rejectingWrites() {
    takesWrites = false;
    return this;
  }

  ReplicationStatus status() {
    return status(RECORD);
  }

  ReplicationStatus status(GroupRecord record) {
    Startup startup = new Startup(appendOnly, loaded, uptimeSeconds);
    Data data = new Data(id, keys, loading, offset, formerId, formerOffset, startup);
    InfoReport info =
        new InfoReport(
            runId,
            upstream == null,
            replicas,
            upstream,
            linkUp,
            false,
            linkDownSeconds,
            priority,
            resumable ? offset : 1,
            true,
            inFailover,
            "",
            data);
    return new ReplicationStatus(address, info, upstream, obeys, takesWrites, record);
  }

  /** Returns the default deviations from Sentinel, except the one with this component name. */
  static Departures allDeparturesExcept(String name) {
    RecordComponent[] components = Departures.class.getRecordComponents();
    Class<?>[] types =
        Arrays.stream(components).map(RecordComponent::getType).toArray(Class<?>[]::new);
    Object[] values = Arrays.stream(components).map(c -> !c.getName().equals(name)).toArray();
    assertThat(values).contains(false);
    try {
      return Departures.class.getConstructor(types).newInstance(values);
    } catch (ReflectiveOperationException e) {
      throw new AssertionError(e);
    }
  }
}
