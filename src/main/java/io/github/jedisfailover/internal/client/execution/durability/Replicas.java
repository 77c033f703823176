package io.github.jedisfailover.internal.client.execution.durability;

import io.github.jedisfailover.internal.base.replication.Acknowledgers;
import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.client.execution.offsets.NodeOffset;
import io.github.jedisfailover.internal.client.execution.offsets.ReplicaOffsets;
import io.github.jedisfailover.internal.client.execution.offsets.SentWrites;
import io.github.jedisfailover.internal.client.execution.offsets.WitnessGroup;
import io.github.jedisfailover.internal.client.lag.Progress;
import io.github.jedisfailover.internal.discovery.BuiltInSource;
import io.github.jedisfailover.topology.MasterLease;
import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.NodeView;
import io.github.jedisfailover.topology.TopologySnapshot;
import io.github.jedisfailover.topology.TopologySource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Determines which replicas must have a write, and whether enough of them can receive it now.
 * Thread-safe.
 *
 * <p>If the monitors' promotions rely on {@code copies}, that many must have it. Otherwise a write
 * waits for one replica while the topology shows one in sync that this client has reached. A
 * <em>strict</em> write, whose durability the application has set itself, always waits.
 */
@NullMarked
final class Replicas {
  private static final long NO_LEASE = MasterLease.NONE.leftNanos();

  /** Sentinels list a dead replica forever. After this time, reads expect no offset from it. */
  private static final long GONE_NANOS = 30_000_000_000L;

  /** Without the lease, the monitors may have promoted any replica that lacks the write. */
  private static final Optional<Set<String>> NO_KNOWN_PROCESS = Optional.of(Set.of());

  private final TopologySource source;
  private final ReplicaOffsets offsets;
  private final MonotonicClock clock;
  private volatile View view;
  private volatile @Nullable ElectedWitnesses electedWitnesses;
  private volatile OptionalLong replacedAt = OptionalLong.empty(); // Empty for the first master.
  private Optional<NodeAddress> lastMaster = Optional.empty();

  /**
   * @param since when the master or the replicas in sync last changed
   */
  private record View(
      Optional<NodeAddress> master, Set<NodeAddress> all, Set<NodeAddress> inSync, long since) {
    Set<NodeAddress> besides(Set<NodeAddress> members) {
      return members.containsAll(inSync)
          ? Set.of()
          : inSync.stream().filter(node -> !members.contains(node)).collect(Collectors.toSet());
    }
  }

  /** Each strong read needs the group, so it is kept until its inputs change. */
  private record ElectedWitnesses(View view, Acknowledgers rule, WitnessGroup group) {}

  Replicas(TopologySource source, ReplicaOffsets offsets, MonotonicClock clock) {
    this.source = source;
    this.offsets = offsets;
    this.clock = clock;
    view = new View(Optional.empty(), Set.of(), Set.of(), clock.nanos());
  }

  ReplicaOffsets offsets() {
    return offsets;
  }

  void follow(TopologySnapshot snapshot) {
    offsets.follow(snapshot);
    View before = view;
    Optional<NodeAddress> master = snapshot.master().map(NodeView::address);
    Set<NodeAddress> inSync = addresses(snapshot.replicas().stream().filter(NodeView::fitForReads));
    if (master.isPresent()) {
      boolean replaced = lastMaster.isPresent() && !lastMaster.equals(master);
      replacedAt = replaced ? OptionalLong.of(clock.nanos()) : replacedAt;
      lastMaster = master;
    }
    boolean same = master.equals(before.master()) && inSync.equals(before.inSync());
    view =
        new View(
            master,
            addresses(snapshot.replicas().stream()),
            inSync,
            same ? before.since() : clock.nanos());
  }

  /** Whether the master is so new that its replicas may still be attaching. */
  boolean isMasterNewerThan(Duration age) {
    OptionalLong at = replacedAt;
    return at.isPresent() && clock.nanos() - at.getAsLong() < age.toNanos();
  }

  private static Set<NodeAddress> addresses(Stream<NodeView> nodes) {
    return nodes.map(NodeView::address).collect(Collectors.toUnmodifiableSet());
  }

  /** Returns the rule of node election, or an empty value with other sources. */
  Optional<Acknowledgers> elected() {
    return source instanceof BuiltInSource ours ? ours.acknowledgers() : Optional.empty();
  }

  /** Returns the current rule. If its {@code copies} is 0, a write needs no replica. */
  Acknowledgers required(boolean strict) {
    Acknowledgers elected = elected().orElse(null);
    if (elected != null && elected.copies() > 0) {
      return elected;
    }
    if (elected != null && strict) {
      return elected.withCopies(Math.max(1, elected.replicas().size() / 2));
    }
    View now = view;
    int copies = elected == null ? source.writePromise().copies() : 0;
    Set<NodeAddress> replicas = now.all();
    boolean leased = isLeased();
    if (copies == 0) {
      Set<NodeAddress> expected = expected(now);
      copies = strict || !expected.isEmpty() ? 1 : 0;
      replicas = expected.isEmpty() || !leased ? replicas : expected;
    } else if (source instanceof BuiltInSource ours && !ours.uncountedReplicas().isEmpty()) {
      replicas = new HashSet<>(replicas);
      replicas.removeAll(ours.uncountedReplicas());
    }
    return new Acknowledgers(
        now.master(), copies, replicas, replicas, leased ? Optional.empty() : NO_KNOWN_PROCESS);
  }

  /** Returns the replicas that the writes of any client may have waited for. */
  WitnessGroup witnesses() {
    View now = view;
    NodeAddress master = now.master().orElse(null);
    Acknowledgers elected = elected().orElse(null);
    if (elected != null && elected.copies() > 0) {
      ElectedWitnesses known = electedWitnesses;
      if (known == null || known.view() != now || known.rule() != elected) {
        known = new ElectedWitnesses(now, elected, witnessesOf(elected, now));
        electedWitnesses = known;
      }
      return known.group();
    }
    int copies = elected == null ? source.writePromise().copies() : 0;
    Set<NodeAddress> members = new HashSet<>(now.all());
    if (copies == 0) {
      long nanos = clock.nanos();
      members.removeIf(
          node -> !now.inSync().contains(node) && offsets.of(node).hasFailedFor(GONE_NANOS, nanos));
    } else if (source instanceof BuiltInSource ours) {
      members.removeAll(ours.uncountedReplicas());
    }
    return new WitnessGroup(
        master,
        members,
        now.besides(members),
        Math.max(1, copies),
        Set.of(),
        copies > 0 && !isLeased());
  }

  private static WitnessGroup witnessesOf(Acknowledgers elected, View now) {
    NodeAddress master = now.master().orElse(null);
    // Without a recent heartbeat, further replicas may have been attached.
    boolean current = elected.runIds().filter(Set::isEmpty).isEmpty();
    Set<NodeAddress> members = new HashSet<>(current ? elected.attached() : elected.replicas());
    elected.master().ifPresent(members::add);
    members.remove(master);
    int copies = Math.min(elected.copies(), elected.proven().copies());
    return new WitnessGroup(
        master, members, now.besides(members), copies, elected.proven().caughtUp(), true);
  }

  private Set<NodeAddress> expected(View now) {
    if (now.master().isPresent() && offsets.of(now.master().get()).isDenied()) {
      return Set.of();
    }
    long nanos = clock.nanos();
    Set<NodeAddress> reached = new HashSet<>();
    for (NodeAddress replica : now.inSync()) {
      if (offsets.of(replica).isReached(nanos)) {
        reached.add(replica);
      }
    }
    return reached;
  }

  /** Whether the monitors' lease holds, or the source has none. */
  boolean isLeased() {
    long left = leaseNanos();
    return left > 0 || left == NO_LEASE;
  }

  /** Node election has no lease. */
  long leaseNanos() {
    return elected().isPresent() ? NO_LEASE : source.lease().leftNanos();
  }

  /** Returns why too few replicas can acknowledge a write now, or null if enough can. */
  @Nullable Obstacle obstacle(Acknowledgers group) {
    View now = view;
    NodeAddress master = now.master().orElse(null);
    if (master != null && offsets.of(master).isDenied()) {
      offsets.urge(master);
      return new Obstacle(
          Obstacle.Kind.PERMISSION, "the master " + master + " " + offsets.of(master).whySilent());
    }
    if (master != null && offsets.of(master).rejectsLogin()) {
      offsets.urge(master);
      return null; // The attempt fails unsent too, and reports the server's error.
    }
    int ready = 0;
    int denied = 0;
    for (NodeAddress replica : group.attached()) {
      NodeOffset known = offsets.of(replica);
      ready += isReady(replica, known, now) ? 1 : 0;
      denied += known.isDenied() ? 1 : 0;
    }
    if (ready >= group.copies()) {
      return null;
    }
    group.replicas().forEach(offsets::urge);
    boolean lasting = denied > 0 && group.attached().size() - denied < group.copies();
    return new Obstacle(
        lasting ? Obstacle.Kind.PERMISSION : Obstacle.Kind.TEMPORARY,
        "%d of the %d replicas that must have a write can receive it: %s"
            .formatted(
                ready,
                group.copies(),
                describe(group, replica -> !isReady(replica, offsets.of(replica), now))));
  }

  /** After a failover, and without a leader, the replica's own reply is newer than the topology. */
  private static boolean isReady(NodeAddress replica, NodeOffset known, View now) {
    NodeOffset.Reading reading = known.since(now.since());
    return now.inSync().contains(replica)
        ? !known.isOutOfReach()
        : known.failure() == null
            && reading != null
            && reading.progress().kind() == Progress.Kind.IN_STEP;
  }

  /** Explains for each replica why it does not count as having the writes. */
  String describe(Acknowledgers group, SentWrites writes) {
    String causes = describe(group, replica -> offsets.of(replica).holderOf(writes) == null);
    return group.runIds().filter(Set::isEmpty).isPresent()
        ? causes
            + ". Every replica must have them, because too few monitors have responded recently"
        : causes;
  }

  private String describe(Acknowledgers group, Predicate<NodeAddress> silent) {
    List<String> causes = new ArrayList<>();
    for (NodeAddress replica : new TreeSet<>(group.replicas())) {
      if (silent.test(replica)) {
        causes.add(replica + " " + offsets.of(replica).whySilent());
      } else if (!group.attached().contains(replica)) {
        causes.add(replica + " has not been accepted by the leader yet");
      }
    }
    return causes.isEmpty() ? "no further replica is known" : String.join("; ", causes);
  }
}
