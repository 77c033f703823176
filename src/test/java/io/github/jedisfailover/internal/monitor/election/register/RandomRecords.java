package io.github.jedisfailover.internal.monitor.election.register;

import io.github.jedisfailover.internal.base.replication.CopiesWish;
import io.github.jedisfailover.internal.monitor.core.message.GroupRecord;
import io.github.jedisfailover.internal.monitor.core.message.PersistentState;
import io.github.jedisfailover.testsupport.Seeds;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Creates random records and damages texts, for the fuzz tests of this package. */
final class RandomRecords {
  private static final List<String> PIECES =
      List.of(
          " ",
          "\n",
          ":",
          "-",
          "-1",
          "0",
          "65536",
          "99999999999999999999",
          "\u0000",
          "\u00ff",
          "[",
          "://",
          "jedis-failover:",
          "\nnode ",
          "\nmembers",
          "\nprocess",
          "MASTER",
          "true");

  private RandomRecords() {}

  /** Runs the check for each seed, and names the seed if it fails. */
  static void forEachSeed(Consumer<Random> check) {
    Seeds.fuzz(500).run(seed -> check.accept(new Random(new SplittableRandom(seed).nextLong())));
  }

  static String id(Random random) {
    byte[] bytes = new byte[20];
    random.nextBytes(bytes);
    return HexFormat.of().formatHex(bytes);
  }

  static long counter(Random random) {
    return random.nextLong() >>> 3 + random.nextInt(61);
  }

  static NodeAddress ipAddress(Random random) {
    return new NodeAddress("10.244." + random.nextInt(256) + "." + random.nextInt(256), 6379);
  }

  private static NodeAddress address(Random random) {
    int port = 1 + random.nextInt(65_535);
    return switch (random.nextInt(3)) {
      case 0 -> ipAddress(random);
      case 1 -> new NodeAddress("fd00::" + Integer.toHexString(random.nextInt(65_536)), port);
      default -> new NodeAddress("redis-" + random.nextInt(100) + ".shop.svc", port);
    };
  }

  private static <T> List<T> some(List<T> all, Random random) {
    return all.stream().filter(any -> random.nextBoolean()).toList();
  }

  /** A record in which each field varies. */
  static ElectionRecord any(Random random) {
    List<NodeAddress> nodes =
        Stream.generate(() -> address(random)).distinct().limit(1 + random.nextInt(6)).toList();
    List<NodeAddress> replicas = nodes.subList(1, nodes.size());
    Map<NodeAddress, GroupRecord.Member> processes = new HashMap<>();
    Map<NodeAddress, NodeAddress> names = new HashMap<>();
    for (NodeAddress node : some(replicas, random)) {
      GroupRecord.Role role = GroupRecord.Role.values()[random.nextInt(3)];
      processes.put(node, new GroupRecord.Member(id(random), role, random.nextBoolean()));
      names.put(new NodeAddress("name-" + names.size(), node.port()), node);
    }
    Supplier<String> optionalId = () -> random.nextInt(4) == 0 ? "" : id(random);
    PersistentState.Nodes known =
        new PersistentState.Nodes(
            new GroupRecord(optionalId.get(), optionalId.get(), random.nextBoolean(), processes),
            Set.copyOf(some(List.of(id(random), id(random)), random)),
            optionalId.get(),
            1 + random.nextInt(3),
            names,
            Set.copyOf(some(replicas, random)));
    return new ElectionRecord(
        id(random).substring(24),
        counter(random),
        counter(random),
        new Members(
            Set.copyOf(nodes),
            Set.copyOf(nodes.subList(random.nextInt(nodes.size()), nodes.size()))),
        random.nextInt(CopiesWish.MAX_COPIES + 1),
        100 + random.nextInt(3_600_000),
        random.nextBoolean(),
        random.nextBoolean(),
        counter(random),
        group(nodes, counter(random), counter(random), known, some(replicas, random)),
        some(List.of(new Promotion(id(random), id(random), counter(random))), random),
        nodes.stream()
            .filter(any -> random.nextBoolean())
            .map(
                node ->
                    new LabelledNode(
                        id(random).substring(32),
                        node,
                        random.nextBoolean(),
                        some(List.copyOf(names.keySet()), random)))
            .toList(),
        random.nextBoolean(),
        random.nextBoolean());
  }

  /** The record of a healthy group with {@code copies}, whose first node is the master. */
  static ElectionRecord healthy(
      List<NodeAddress> nodes, Map<NodeAddress, NodeAddress> names, Random random) {
    List<NodeAddress> replicas = nodes.subList(1, nodes.size());
    Map<NodeAddress, GroupRecord.Member> processes = new HashMap<>();
    replicas.forEach(
        r -> processes.put(r, new GroupRecord.Member(id(random), GroupRecord.Role.REPLICA, false)));
    String replicationId = id(random);
    PersistentState.Nodes known =
        new PersistentState.Nodes(
            new GroupRecord(id(random), replicationId, true, processes),
            processes.values().stream().map(GroupRecord.Member::runId).collect(Collectors.toSet()),
            replicationId,
            2,
            names,
            Set.of());
    return new ElectionRecord(
        id(random).substring(24),
        120,
        45,
        Members.of(Set.copyOf(nodes)),
        1,
        2_000,
        false,
        true,
        17,
        group(nodes, 17, 17, known, replicas),
        List.of(),
        List.of(),
        random.nextBoolean(),
        true);
  }

  private static PersistentState.Group group(
      List<NodeAddress> nodes,
      long configEpoch,
      long leaderEpoch,
      PersistentState.Nodes known,
      List<NodeAddress> attached) {
    return new PersistentState.Group(
        "orders",
        nodes.get(0),
        configEpoch,
        leaderEpoch,
        nodes.subList(1, nodes.size()),
        List.of(),
        Optional.empty(),
        known,
        attached);
  }

  /** Inserts, removes or replaces a few characters, or cuts off the end. */
  static String damage(String text, Random random) {
    StringBuilder damaged = new StringBuilder(text);
    for (int i = 1 + random.nextInt(3); i > 0; i--) {
      int from = random.nextInt(damaged.length() + 1);
      int to = Math.min(damaged.length(), from + random.nextInt(12));
      switch (random.nextInt(8)) {
        case 0 -> damaged.setLength(from);
        case 1, 2 -> damaged.delete(from, to);
        case 3, 4 -> damaged.replace(from, from + 1, Character.toString('0' + random.nextInt(75)));
        default -> damaged.replace(from, to, PIECES.get(random.nextInt(PIECES.size())));
      }
    }
    return damaged.toString();
  }
}
