package io.github.jedisfailover.internal.monitor.election.sim;

import io.github.jedisfailover.internal.monitor.core.message.PersistentState;
import io.github.jedisfailover.internal.monitor.election.register.ElectionRecord;
import io.github.jedisfailover.internal.monitor.election.register.Register;
import io.github.jedisfailover.internal.monitor.wire.NodeLines;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Watches the writes to the registers. Checks that each term has one leader, that the committed
 * records form one chain, and that clients use only committed masters, one for each epoch. An
 * election with restarted nodes may forget only the commits after the last decisive one.
 */
final class RecordCheck {
  /** The newest record that a majority of its members has stored; {@code null} before the first. */
  ElectionRecord committed;

  /** The epoch that clients adopt from a Sentinel which names the committed master. */
  long sentinelEpoch;

  private final ElectionWorld world;

  /** Each record that a leader has written, with the nodes that have stored it. */
  private final NavigableMap<ElectionRecord, Set<NodeAddress>> written =
      new TreeMap<>(ElectionRecord.AGE);

  private final Map<Long, Term> terms = new HashMap<>();
  private final Map<Long, NodeAddress> masters = new HashMap<>();
  private final Set<NodeAddress> masterNames = new HashSet<>();

  /** The writes that no client can know of yet, because a rewrite precedes their reply. */
  private final Map<SimNode, Runnable> unrevealed = new HashMap<>();

  /** The last commit that has changed the {@link SavedVotes#decisions}. */
  private ElectionRecord decisive;

  /**
   * @param parent the newest earlier record with the state that the term began with, if any
   */
  private record Term(SimClient leader, ElectionRecord parent, boolean recovers) {}

  RecordCheck(ElectionWorld world) {
    this.world = world;
    masters.put(0L, new NodeAddress("10.0.0.0", 6379));
    masterNames.add(new NodeAddress("redis-0", 6379));
  }

  /** Called after the connection has changed its node's register. */
  void stored(SimConnection connection) {
    SimNode node = connection.node;
    Register register = Register.parse(node.setting);
    ElectionRecord record = world.routes.stored(register.record(), connection.client);
    world.check(
        register.withLabel("").withHistory("").operatorWords().equals(node.file.operatorWords)
            && register.kind() != Register.Kind.DAMAGED,
        "%s has the setting %s",
        node,
        node.setting);
    if (record == null || record.term() != register.promised()) {
      world.log("%s stores the promise %d of %s", node, register.promised(), connection.client);
      world.savedVotes.promised(connection.client, register.promised(), node);
      return;
    }
    node.file.forgotten = null;
    world.log("%s stores %d.%d of %s", node, record.term(), record.sequence(), connection.client);
    if (world.setup.hasNames()
        && (foundsSecondGroup(connection.client, record)
            || recoversBesideRunningMembers(connection.client, record))) {
      throw new LimitReached(Tally.SECOND_GROUPS);
    }
    if (record.sequence() == 0 && decisive != null && !isKnown(connection.client, record)) {
      detectLimits(connection.client, record);
    }
    Term term = terms.computeIfAbsent(record.term(), any -> begin(connection.client, record));
    boolean conflicts = written.containsKey(record) && !record.equals(written.ceilingKey(record));
    check(
        term.leader() == connection.client && !conflicts,
        "CHAIN: %s and %s both write records in term %d",
        term.leader(),
        connection.client,
        record.term());
    if (conflicts) {
      written.remove(record); // After the loss of all registers, a leader reuses the numbers.
    }
    Set<NodeAddress> holders = written.computeIfAbsent(record, any -> new HashSet<>());
    Map.Entry<ElectionRecord, Set<NodeAddress>> previous = written.lowerEntry(record);
    check(
        record.sequence() == 0 || isQuorum(previous.getKey(), previous.getValue()),
        "CHAIN: %s goes on although its previous record is not committed",
        connection.client);
    unrevealed.put(node, () -> hold(connection, record, holders));
  }

  private void detectLimits(SimClient leader, ElectionRecord first) {
    SavedVotes votes = world.savedVotes;
    ElectionRecord parent = begin(leader, first).parent();
    boolean missesCommit = !continues(parent, committed) && !keepsDecisions(parent);
    if (missesCommit
        && world.keepsCommits()
        && continues(parent, decisive)
        && votes.usesFiles(leader, first)
        && !votes.lacksMember(leader, first)) {
      // Unlike a saved majority, all members together accept the newest record in any case.
      world.log("all members continue from an abandoned promotion");
      world.guaranteed = false;
      world.count(Tally.BEYOND_ASSUMPTION, 1);
    }
    votes.begun(leader, first, decisive, missesCommit);
  }

  private boolean isKnown(SimClient leader, ElectionRecord record) {
    return terms.containsKey(record.term()) && terms.get(record.term()).leader() == leader;
  }

  /** Called when the node replies or is read. Its last write counts for a commit from then on. */
  void revealed(SimNode node) {
    Optional.ofNullable(unrevealed.remove(node)).ifPresent(Runnable::run);
  }

  void crashed(SimNode node) {
    unrevealed.remove(node);
  }

  private void hold(SimConnection connection, ElectionRecord record, Set<NodeAddress> holders) {
    SimNode node = connection.node;
    boolean before = isQuorum(record, holders);
    holders.add(node.address);
    holders.add(connection.address);
    holders.add(node.name); // A name that had not resolved yet can be a member.
    if (!before && isQuorum(record, holders)) {
      commit(record);
    }
  }

  /** Whether a client founds a group because it lists no majority of the members. */
  private boolean foundsSecondGroup(SimClient client, ElectionRecord first) {
    return world.guaranteed
        && committed != null
        && !committed.groupId().equals(first.groupId())
        && !client.listed.containsAll(world.names())
        && !isQuorum(committed, Set.copyOf(client.seeds.seeds()));
  }

  /**
   * Whether all listed nodes are new processes, while a majority of the previous ones still runs
   * where the client cannot reach it. Nothing distinguishes that from a restart of all nodes.
   */
  private boolean recoversBesideRunningMembers(SimClient client, ElectionRecord first) {
    return world.guaranteed
        && committed != null
        && first.sequence() == 0
        && !first.confirmed()
        && Collections.disjoint(committed.members().all(), client.seeds.seeds())
        && Collections.disjoint(committed.members().all(), first.members().all())
        && isQuorum(
            committed,
            world.nodes.stream()
                .filter(n -> n.hasValidRegister() && !client.talksWith(n, world.clock.now))
                .map(n -> n.address)
                .collect(Collectors.toSet()));
  }

  private Term begin(SimClient leader, ElectionRecord first) {
    ElectionRecord parent =
        written.headMap(first, false).descendingKeySet().stream()
            .filter(r -> inherits(first, r.group()) || inherits(first, r.groupFor(first.copies())))
            .filter(r -> r.suspect() == first.suspect())
            .filter(
                r ->
                    r.members().all().equals(first.members().all())
                        || !first.confirmed() && recoversWithListedNodes(leader, first)
                        || world.setup.hasNames()
                            && !first.confirmed()
                            && r.members().size() <= first.members().size())
            .findFirst()
            .orElse(null);
    return new Term(leader, parent, parent != null && parent.confirmed() && !first.confirmed());
  }

  /**
   * After a restart of all nodes, the configured ones become the members. The leader can find a
   * node at its recorded address while its own DNS answer is outdated.
   */
  private boolean recoversWithListedNodes(SimClient leader, ElectionRecord first) {
    Set<SimNode> members = nodesAt(first.members().all());
    return members.equals(nodesAt(leader.seeds.seeds())) || members.equals(nodesAt(leader.listed));
  }

  private Set<SimNode> nodesAt(Collection<NodeAddress> addresses) {
    return addresses.stream().map(world::node).collect(Collectors.toSet());
  }

  /** A recovery may count more replicas as attached. */
  private static boolean inherits(ElectionRecord first, PersistentState.Group group) {
    List<NodeAddress> attached = first.group().attached();
    return group.equals(first.group())
        || !first.confirmed()
            && attached.containsAll(
                group.attached().stream().filter(first.members().all()::contains).toList())
            && group.withAttached(attached).equals(first.group());
  }

  /** Whether the record has every decisive commit, and revives no abandoned promotion. */
  private boolean keepsDecisions(ElectionRecord record) {
    return continues(record, decisive) && record.hasSameMaster(committed);
  }

  /**
   * Whether restarted nodes have voted for one of the terms that lead from the earlier record to
   * this one.
   */
  private boolean mayForget(ElectionRecord record, ElectionRecord earlier) {
    for (ElectionRecord r = record;
        r != null && r.term() > earlier.term();
        r = terms.get(r.term()).parent()) {
      if (world.savedVotes.usesFiles(terms.get(r.term()).leader(), r)) {
        return true;
      }
    }
    return false;
  }

  /** A delayed write can complete a commit after the election that has forgotten it. */
  private boolean addsNoDecision(ElectionRecord late, ElectionRecord newest) {
    return written.descendingKeySet().stream()
        .filter(common -> continues(late, common) && continues(newest, common))
        .findFirst()
        .filter(common -> SavedVotes.decisions(common).equals(SavedVotes.decisions(late)))
        .isPresent();
  }

  static boolean knowsProcess(ElectionRecord record, String runId) {
    return record.masterRunId().equals(runId)
        || record.group().nodes().record().member(runId).isPresent();
  }

  static boolean isQuorum(ElectionRecord record, Set<NodeAddress> nodes) {
    return Stream.of(record.members().current(), record.members().next())
        .allMatch(set -> 2 * set.stream().filter(nodes::contains).count() > set.size());
  }

  /** The sets and maps of the nodes have another order in each JVM, unlike their stored lines. */
  private static String describe(ElectionRecord record) {
    PersistentState.Nodes nodes = record.group().nodes();
    return record
        .toString()
        .replace(nodes.toString(), NodeLines.encode(record.master(), nodes).toString());
  }

  private void commit(ElectionRecord record) {
    if (world.isLogging()) {
      world.log("committed: %s", describe(record));
    }
    ElectionRecord before = committed;
    check(
        before == null
            || continues(record, before)
            || continues(before, record)
            || mayForget(record, before) && keepsDecisions(record)
            || mayForget(before, record) && addsNoDecision(record, before),
        "CHAIN: neither of these committed records continues the other:%n%s%n%s",
        before,
        record);
    record
        .group()
        .nodes()
        .names()
        .forEach(
            (name, address) -> {
              if (address.equals(record.master())) {
                masterNames.add(name);
              }
            });
    long epoch = record.group().configEpoch();

    check(
        masters.computeIfAbsent(epoch, any -> record.master()).equals(record.master()),
        "CHAIN: epoch %d has two masters",
        epoch);
    if (before == null || ElectionRecord.AGE.compare(record, before) > 0 || !world.keepsCommits()) {
      if (before == null || !SavedVotes.decisions(before).equals(SavedVotes.decisions(record))) {
        decisive = record;
      }
      committed = record;
      count(before, record);
      world.writes.checkLeases();
    }
  }

  private boolean continues(ElectionRecord later, ElectionRecord earlier) {
    ElectionRecord ancestor = later;
    while (ancestor != null && ancestor.term() > earlier.term()) {
      ancestor = terms.get(ancestor.term()).parent();
    }
    return ancestor != null && ElectionRecord.AGE.compare(ancestor, earlier) >= 0;
  }

  private void count(ElectionRecord before, ElectionRecord record) {
    if (before == null || before.term() != record.term()) {
      world.count(terms.get(record.term()).recovers() ? Tally.RECOVERIES : Tally.ELECTIONS, 1);
      SimClient leader = terms.get(record.term()).leader();
      boolean saved =
          world.savedVotes.usesFiles(leader, record)
              && world.savedVotes.lacksMember(leader, record);
      world.count(Tally.SAVED_ELECTIONS, saved ? 1 : 0);
    }
    if (before != null && !before.master().equals(record.master())) {
      world.count(Tally.FAILOVERS, 1);
      world.hangs.promoted(world.node(record.master()), world.node(before.master()));
    }
    if (before != null && !before.members().current().equals(record.members().current())) {
      world.count(Tally.MEMBER_CHANGES, 1);
      boolean fewer = record.members().current().size() < before.members().current().size();
      world.count(Tally.MEMBER_DROPS, fewer ? 1 : 0);
    }
  }

  /**
   * A client that has seen no register does not know the epoch, and reports 0. It knows a named
   * master only by that name. A job keeps its last epoch when it follows the nodes' roles.
   */
  void published(SimClient client, long epoch) {
    check(
        client.master == null
            || client.master.address.equals(masters.get(epoch))
            || (epoch == 0 || epoch == sentinelEpoch || !client.mayLead)
                && masters.containsValue(client.master.address)
            || !client.mayLead
                && (masterNames.contains(client.master.name) || hasMajority(client.master))
            || epoch == 0
                && masterNames.contains(client.master.name)
                && !client.status.summary().contains("(term "),
        "CHAIN: %s uses %s in epoch %d, whose committed master is %s",
        client,
        client.master,
        epoch,
        masters.get(epoch));
  }

  /** Whether most nodes have this node's replication ID, as a job without a leader requires. */
  boolean hasMajority(SimNode master) {
    long copies =
        world.nodes.stream().filter(n -> n.info().data().sameHistory(master.info().data())).count();
    return 2 * copies > Math.min(world.setup.nodes(), world.installed().size());
  }

  /** The committed record, and the later ones that a leader may still continue from. */
  Set<ElectionRecord> current() {
    return (committed == null ? written : written.tailMap(committed, true)).keySet();
  }

  /** Whether every majority still has a valid register if this node crashes. */
  boolean tolerates(SimNode lost) {
    return isInEveryMajority(node -> node != lost && node.hasValidRegister());
  }

  /** Whether it still has a valid or a saved one, which is the protocol's assumption. */
  boolean remembersWithout(SimNode lost) {
    return isInEveryMajority(node -> node != lost && node.hasValidRegister() || hasFile(node));
  }

  /** The member may have moved to another address with its file. */
  private boolean hasFile(SimNode member) {
    return world.installed().stream()
        .filter(node -> node.file.isMaintained(committed))
        .anyMatch(
            node ->
                node == member
                    || committed
                        .labelled(Register.parse(node.file.setting).label())
                        .filter(entry -> entry.address().equals(member.address))
                        .isPresent());
  }

  private boolean isInEveryMajority(Predicate<SimNode> condition) {
    return committed != null
        && current().stream()
            .flatMap(record -> Stream.of(record.members().current(), record.members().next()))
            .allMatch(
                set ->
                    2 * set.stream().map(world::node).filter(condition.negate()).count()
                        <= set.size());
  }

  private void check(boolean condition, String format, Object... arguments) {
    world.check(condition || !world.keepsCommits(), format, arguments);
  }
}
