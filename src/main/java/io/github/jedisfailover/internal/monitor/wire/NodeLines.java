package io.github.jedisfailover.internal.monitor.wire;

import io.github.jedisfailover.internal.monitor.core.message.GroupRecord;
import io.github.jedisfailover.internal.monitor.core.message.GroupRecord.Member;
import io.github.jedisfailover.internal.monitor.core.message.GroupRecord.Role;
import io.github.jedisfailover.internal.monitor.core.message.PersistentState;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;

/**
 * Encodes and decodes the lines of {@code monitor.nodes} for one group, without its name and epoch.
 *
 * <p>Earlier versions read the lines {@code master} and {@code replica} and skip all others. A
 * {@code master} line at another address than the master's represents a former master or replica.
 */
@NullMarked
public final class NodeLines {
  private static final Map<Role, String> ROLES =
      Map.of(Role.REPLICA, "replica", Role.FORMER, "master", Role.RESTARTED, "restarted");

  private final Map<NodeAddress, Member> members = new HashMap<>();
  private final Set<String> stale = new HashSet<>();
  private final Set<String> caughtUp = new HashSet<>();
  private final Map<NodeAddress, NodeAddress> names = new LinkedHashMap<>();
  private final Set<NodeAddress> former = new HashSet<>();
  private String runId = "";
  private String replicationId = "";
  private String caughtUpId = "";
  private int copies = 1;
  private boolean durable = true;

  private NodeLines() {}

  public static List<String> encode(NodeAddress master, PersistentState.Nodes nodes) {
    GroupRecord record = nodes.record();
    List<String> lines = new ArrayList<>();
    addIfSet(lines, "master " + hostAndPort(master), record.runId());
    addIfSet(lines, "replication-id", record.replicationId());
    lines.add("durable " + (record.durable() ? "yes" : "no"));
    record
        .members()
        .forEach(
            (address, member) -> {
              lines.add(
                  ROLES.get(member.role()) + " " + hostAndPort(address) + " " + member.runId());
              addIfSet(lines, "stale", member.stale() ? member.runId() : "");
            });
    new TreeSet<>(nodes.level()).forEach(process -> addIfSet(lines, "level", process));
    addIfSet(lines, "level-id", nodes.levelId());
    if (nodes.levelCopies() > 1) {
      lines.add("level-copies " + nodes.levelCopies());
    }
    nodes
        .names()
        .forEach((name, address) -> lines.add("seed " + hostAndPort(name) + " " + address.host()));
    new TreeSet<>(nodes.former()).forEach(a -> lines.add("unlisted " + hostAndPort(a) + " -"));
    return lines;
  }

  private static String hostAndPort(NodeAddress address) {
    return address.host() + " " + address.port();
  }

  private static void addIfSet(List<String> lines, String key, String value) {
    if (!value.isEmpty()) {
      lines.add(key + " " + value);
    }
  }

  public static PersistentState.Nodes decode(NodeAddress master, List<String> lines) {
    NodeLines read = new NodeLines();
    for (String line : lines) {
      String[] fields = line.split(" ");
      if (fields.length == 2) {
        read.readValue(fields[0], fields[1]);
      } else if (fields.length == 4) {
        read.readNode(master, fields);
      }
    }
    read.members.replaceAll(
        (address, m) -> new Member(m.runId(), m.role(), read.stale.contains(m.runId())));
    GroupRecord record =
        new GroupRecord(read.runId, read.replicationId, read.durable, read.members);
    return new PersistentState.Nodes(
        record, read.caughtUp, read.caughtUpId, read.copies, read.names, read.former);
  }

  private void readValue(String key, String value) {
    switch (key) {
      case "replication-id" -> replicationId = value;
      case "durable" -> durable = !value.equals("no");
      case "stale" -> stale.add(value);
      case "level" -> caughtUp.add(value);
      case "level-id" -> caughtUpId = value;
      case "level-copies" -> copies = value.matches("\\d{1,9}") ? Integer.parseInt(value) : copies;
      default -> {
        // A later version wrote it.
      }
    }
  }

  private void readNode(NodeAddress master, String[] fields) {
    try {
      NodeAddress address = new NodeAddress(fields[1], Integer.parseInt(fields[2]));
      if (fields[0].equals("seed")) {
        names.put(address, new NodeAddress(fields[3], address.port()));
      } else if (fields[0].equals("unlisted")) {
        former.add(address);
      } else if (fields[0].equals("master") && address.equals(master)) {
        runId = fields[3];
      } else {
        ROLES.entrySet().stream()
            .filter(role -> role.getValue().equals(fields[0]))
            .forEach(role -> members.put(address, new Member(fields[3], role.getKey(), false)));
      }
    } catch (IllegalArgumentException e) {
      // The line is damaged, so this node is not known.
    }
  }
}
