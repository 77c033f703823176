package io.github.jedisfailover.internal.monitor.core;

import static io.github.jedisfailover.internal.monitor.core.Script.MASTER;
import static io.github.jedisfailover.internal.monitor.core.Script.REPLICA_1;
import static io.github.jedisfailover.internal.monitor.core.Script.REPLICA_2;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.monitor.core.decision.ReplicationStatus;
import io.github.jedisfailover.internal.monitor.core.message.GroupRecord;
import io.github.jedisfailover.internal.monitor.core.message.GroupRecord.Member;
import io.github.jedisfailover.internal.monitor.core.message.GroupRecord.Role;
import io.github.jedisfailover.internal.monitor.core.message.InfoReport;
import io.github.jedisfailover.internal.monitor.core.message.InfoReport.Data;
import io.github.jedisfailover.internal.monitor.core.message.InfoReport.Startup;
import io.github.jedisfailover.internal.monitor.core.settings.Departures;
import io.github.jedisfailover.topology.NodeAddress;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/** Builds the INFO of one node for the tests of the decision tables. */
public final class TestNode {
  /** The recorded replication ID. */
  public static final String ID = "recorded";

  public static final long OFFSET = 1_000;
  public static final NodeAddress OUTSIDER = new NodeAddress("10.0.7.7", 7000);

  /** A durable group with an accepted master and two replicas. */
  public static final GroupRecord RECORD =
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
  public static String runId(NodeAddress address, int restarts) {
    return "run-" + address.host() + "-" + restarts;
  }

  public static TestNode acceptedMaster() {
    return new TestNode(MASTER).listing(REPLICA_1, REPLICA_2);
  }

  /** A replica that has all data and has just lost its link to the master. */
  public static TestNode replica(NodeAddress address) {
    return new TestNode(address).replicaOf(MASTER);
  }

  /** A master that has just started without data. */
  public static TestNode emptyMaster(NodeAddress address) {
    return new TestNode(address).restarted().id("new-" + address.host()).offset(0).keys(0);
  }

  /** A master that has just loaded an append-only file, which holds no replication ID. */
  public static TestNode aofMaster(NodeAddress address) {
    return emptyMaster(address).keys(7).aof(500);
  }

  /** A master that has just loaded a snapshot with the recorded ID, as from Redis 7.0 on. */
  public static TestNode snapshotMaster(NodeAddress address, long savedOffset) {
    return emptyMaster(address).keys(7).loaded(7).offset(savedOffset).former(ID, savedOffset);
  }

  public TestNode restarted() {
    linkDownSeconds = upstream == null ? 0 : -1;
    return process(runId(address, 1)).uptime(0);
  }

  /** Restarts a replica without its data. */
  public TestNode emptied() {
    return restarted().id("new-" + address.host()).offset(0).keys(0).withoutPosition();
  }

  /** Applies {@code REPLICAOF NO ONE}. */
  public TestNode promoted() {
    upstream = null;
    return former(id, offset).id("promoted-" + address.host());
  }

  public TestNode replicaOf(NodeAddress master) {
    upstream = master;
    return listing();
  }

  public TestNode listing(NodeAddress... nodes) {
    replicas = List.of(nodes);
    return this;
  }

  public TestNode linked() {
    linkUp = true;
    return linkDown(0);
  }

  public TestNode linkDown(long seconds) {
    linkDownSeconds = seconds;
    return this;
  }

  /** Reports {@code slave_repl_offset:1}. */
  public TestNode withoutPosition() {
    resumable = false;
    return this;
  }

  public TestNode process(String value) {
    runId = value;
    return this;
  }

  public TestNode priority(int value) {
    priority = value;
    return this;
  }

  public TestNode offset(long value) {
    offset = value;
    return this;
  }

  public TestNode id(String value) {
    id = value;
    return this;
  }

  public TestNode former(String value, long until) {
    formerId = value;
    formerOffset = until;
    return this;
  }

  public TestNode keys(long count) {
    keys = count;
    return this;
  }

  public TestNode aof(long bytes) {
    appendOnly = true;
    return loaded(bytes);
  }

  /** Sets the number of keys loaded from a snapshot; Redis 6.2 does not report it (-1). */
  public TestNode loaded(long count) {
    loaded = count;
    return this;
  }

  public TestNode uptime(long seconds) {
    uptimeSeconds = seconds;
    return this;
  }

  public TestNode loading() {
    loading = true;
    return this;
  }

  public TestNode inFailover() {
    inFailover = true;
    return this;
  }

  public TestNode rejectingCommands() {
    obeys = false;
    return this;
  }

  public TestNode rejectingWrites() {
    takesWrites = false;
    return this;
  }

  public ReplicationStatus status() {
    return status(RECORD);
  }

  public ReplicationStatus status(GroupRecord record) {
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
            data,
            InfoReport.Signs.NONE);
    return new ReplicationStatus(address, info, upstream, obeys, takesWrites, record);
  }

  /** Returns the default deviations from Sentinel, except the one with this component name. */
  public static Departures allDeparturesExcept(String name) {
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
