package io.github.jedisfailover.internal.monitor.election.identity;

import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import io.github.jedisfailover.internal.monitor.core.message.GroupRecord;
import io.github.jedisfailover.internal.monitor.core.message.InfoReport;
import io.github.jedisfailover.internal.monitor.core.message.PersistentState;
import io.github.jedisfailover.internal.monitor.election.register.ElectionRecord;
import io.github.jedisfailover.internal.monitor.election.register.LabelledNode;
import io.github.jedisfailover.internal.monitor.election.register.Members;
import io.github.jedisfailover.internal.monitor.election.register.NodeReport;
import io.github.jedisfailover.internal.monitor.election.register.Register;
import io.github.jedisfailover.internal.monitor.wire.InfoParser;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * A record, and what one client sees of its nodes. A letter stands for a process. The record has
 * the master {@code a} at {@link #A}, and the replicas {@code b} and {@code c} at {@link #B} and
 * {@link #C}.
 */
final class SeenGroup {
  static final NodeAddress A = new NodeAddress("10.0.0.1", 6379);
  static final NodeAddress B = new NodeAddress("10.0.0.2", 6379);
  static final NodeAddress C = new NodeAddress("10.0.0.3", 6379);
  static final NodeAddress D = new NodeAddress("10.0.0.4", 6379);
  static final NodeAddress PORT = new NodeAddress("127.0.0.1", 7001);
  static final NodeAddress NAME_B = new NodeAddress("redis-b", 6379);
  static final NodeAddress NAME_C = new NodeAddress("redis-c", 6379);
  private static final String GROUP_ID = "0123";

  private final Set<NodeAddress> members = new TreeSet<>(Set.of(A));
  private final Map<NodeAddress, GroupRecord.Member> processes = new TreeMap<>();
  private final List<LabelledNode> labels = new ArrayList<>();
  private final Map<NodeAddress, NodeAddress> bound = new TreeMap<>();
  private final List<NodeAddress> configured = new ArrayList<>();
  private final Map<NodeAddress, NodeAddress> answers = new TreeMap<>();
  private final Map<String, String> hosts = new TreeMap<>();
  final List<NodeReport> reports = new ArrayList<>();
  private SeenGroup earlier;

  static SeenGroup group() {
    return new SeenGroup().member(B, 'b').member(C, 'c');
  }

  private static String runId(char process) {
    return String.valueOf(process).repeat(40);
  }

  /** Returns the ID in the label that this process has received. */
  static String id(char process) {
    return LabelledNode.idFor(runId(process));
  }

  SeenGroup member(NodeAddress address, char process) {
    members.add(address);
    processes.put(address, new GroupRecord.Member(runId(process), GroupRecord.Role.REPLICA, false));
    return this;
  }

  /** Keeps the process in the record. */
  SeenGroup dropMember(NodeAddress address) {
    members.remove(address);
    return this;
  }

  SeenGroup label(char process, NodeAddress address, NodeAddress... names) {
    labels.add(new LabelledNode(id(process), address, true, List.of(names)));
    Stream.of(names).forEach(name -> bound.put(name, address));
    return this;
  }

  SeenGroup configure(NodeAddress... routes) {
    configured.addAll(List.of(routes));
    return this;
  }

  SeenGroup resolves(NodeAddress name, NodeAddress answer) {
    answers.put(name, answer);
    return lastResolved(name, answer);
  }

  SeenGroup lastResolved(NodeAddress name, NodeAddress answer) {
    hosts.put(name.host(), answer.host());
    return configure(answer);
  }

  /** Adds a process with keys and without election state. */
  SeenGroup sees(NodeAddress route, char process, NodeAddress own) {
    reports.add(report(route, process, own));
    return this;
  }

  /** Adds a process that has started from the configuration file of an earlier one. */
  SeenGroup seesRestarted(NodeAddress route, char process, char before) {
    return seesRestarted(route, process, before, GROUP_ID);
  }

  SeenGroup seesRestarted(NodeAddress route, char process, char before, String groupId) {
    Register saved =
        new Register(Register.Kind.READABLE, "", runId(before), 1, 1, record(groupId))
            .withLabel(id(before));
    reports.add(new NodeReport(route, info(process), saved, route));
    return this;
  }

  SeenGroup after(SeenGroup view) {
    earlier = view;
    return this;
  }

  static NodeReport report(NodeAddress route, char process, NodeAddress own) {
    return new NodeReport(route, info(process), Register.parse(""), own);
  }

  private static InfoReport info(char process) {
    return InfoParser.parse(
        "run_id:" + runId(process) + "\r\nrole:master\r\n# Keyspace\r\ndb0:keys=1,expires=0\r\n");
  }

  ElectionRecord record() {
    return record(GROUP_ID);
  }

  private ElectionRecord record(String groupId) {
    GroupRecord known = new GroupRecord(runId('a'), "", true, processes);
    PersistentState.Nodes nodes =
        new PersistentState.Nodes(known, Set.of(), "", 1, bound, Set.of());
    PersistentState.Group state =
        new PersistentState.Group(
            "orders",
            A,
            1,
            1,
            List.copyOf(processes.keySet()),
            List.of(),
            Optional.empty(),
            nodes,
            List.of());
    return new ElectionRecord(
        groupId,
        1,
        1,
        new Members(members, members),
        0,
        1_000,
        false,
        true,
        1,
        state,
        List.of(),
        List.copyOf(labels),
        false,
        true);
  }

  Lookup lookup() {
    return new Lookup(new CoreInput.Seeds("orders", configured, answers), hosts);
  }

  NodeMap map() {
    return new NodeMap(
        lookup(), record(), reports, null, earlier == null ? new NodeMap(lookup()) : earlier.map());
  }
}
