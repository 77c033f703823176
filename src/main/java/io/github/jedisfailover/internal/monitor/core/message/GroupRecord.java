package io.github.jedisfailover.internal.monitor.core.message;

import io.github.jedisfailover.topology.NodeAddress;
import java.util.Collection;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/**
 * What the monitors store about the servers of one group in one configuration epoch. Together with
 * fresh INFO replies it is the only input of {@link
 * io.github.jedisfailover.internal.monitor.core.decision.MasterTable} and {@link
 * io.github.jedisfailover.internal.monitor.core.decision.MemberTable}.
 *
 * @param runId run id of the process that was accepted as master; empty if it is not known
 * @param replicationId replication ID of that process; empty if it is not known
 * @param durable whether the master has an append-only file or save points; assumed until known
 * @param members the processes that are known to belong to the group, at most one per address
 */
@NullMarked
public record GroupRecord(
    String runId, String replicationId, boolean durable, Map<NodeAddress, Member> members) {
  public static final GroupRecord NONE = new GroupRecord("", "", true, Map.of());

  /** How a process came to be recorded. */
  public enum Role {
    /** It has replicated from the accepted master. */
    REPLICA,
    /** It was an earlier master, or replicated from one. */
    FORMER,
    /** It started without keys at the master's address, where clients may write to it. */
    RESTARTED
  }

  /**
   * A recorded process.
   *
   * @param stale whether its replication link was down for a long time while the master answered
   */
  public record Member(String runId, Role role, boolean stale) {
    public Member asFormer() {
      return role == Role.REPLICA ? new Member(runId, Role.FORMER, stale) : this;
    }
  }

  public GroupRecord {
    members = Collections.unmodifiableMap(new TreeMap<>(members));
  }

  public boolean accepts(String process) {
    return !runId.isEmpty() && runId.equals(process);
  }

  public Optional<Member> member(String process) {
    for (Member member : members.values()) {
      if (member.runId().equals(process)) {
        return Optional.of(member);
      }
    }
    return Optional.empty();
  }

  public boolean has(String process, Role role) {
    return member(process).filter(m -> m.role() == role).isPresent();
  }

  /**
   * Accepts another process as master. No member has replicated from it yet.
   *
   * @param process empty if only the address of the new master is known
   */
  public GroupRecord accept(NodeAddress master, String process) {
    Map<NodeAddress, Member> next = new TreeMap<>(members);
    next.remove(master);
    next.replaceAll((address, member) -> member.asFormer());
    return new GroupRecord(process, replicationId, durable, next);
  }

  /** Accepts a process at another address, and keeps the previous master as a member. */
  public GroupRecord replaceMaster(NodeAddress from, NodeAddress to, String process) {
    boolean keep = !runId.isEmpty() && !members.containsKey(from);
    return (keep ? with(from, new Member(runId, Role.FORMER, false)) : this).accept(to, process);
  }

  public GroupRecord withMasterData(String id, boolean persistent) {
    boolean same = id.equals(replicationId) && persistent == durable;
    return same ? this : new GroupRecord(runId, id, persistent, members);
  }

  public GroupRecord with(NodeAddress address, Member member) {
    if (member.equals(members.get(address))) {
      return this;
    }
    Map<NodeAddress, Member> next = new TreeMap<>(members);
    next.put(address, member);
    return new GroupRecord(runId, replicationId, durable, next);
  }

  public GroupRecord without(Collection<NodeAddress> addresses) {
    Map<NodeAddress, Member> next = new TreeMap<>(members);
    addresses.forEach(next::remove);
    return new GroupRecord(runId, replicationId, durable, next);
  }

  /** Takes over the record of another monitor, and keeps the members that it does not know. */
  public GroupRecord adopt(NodeAddress master, GroupRecord theirs) {
    Map<NodeAddress, Member> next = new TreeMap<>(accept(master, theirs.runId).members);
    next.putAll(theirs.members);
    return theirs.replicationId.isEmpty()
        ? new GroupRecord(theirs.runId, replicationId, durable, next)
        : new GroupRecord(theirs.runId, theirs.replicationId, theirs.durable, next);
  }
}
