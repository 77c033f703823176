package io.github.jedisfailover.acceptance.election;

import io.github.jedisfailover.acceptance.election.ChaosWrite.Command;
import io.github.jedisfailover.acceptance.election.ChaosWrite.Outcome;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Pipeline;
import redis.clients.jedis.Response;

/**
 * Compares the outcomes of writes with the data on a node. The writers may continue meanwhile, so a
 * write without a known outcome may be there once or not at all. Below {@code replicated}, so may
 * an acknowledged one.
 */
final class ChaosAudit {
  private static final long NO_EXPIRY = -1;
  private static final int TIMEOUT_MILLIS = 10_000;
  private static final int CALLS_PER_TURN = 3;
  private static final boolean DURABLE = ChaosApplication.DURABLE;

  private ChaosAudit() {}

  /** Returns a line for each write that is lost, doubled, or applied although it was refused. */
  static List<String> violations(List<ChaosWrite> writes, NodeAddress node) {
    Map<String, List<ChaosWrite>> byKey =
        writes.stream().collect(Collectors.groupingBy(ChaosWrite::key));
    List<String> violations = new ArrayList<>();
    List<Runnable> checks = new ArrayList<>();
    try (Jedis jedis = new Jedis(node.host(), node.port(), TIMEOUT_MILLIS);
        Pipeline reads = jedis.pipelined()) {
      byKey.forEach(
          (key, ofKey) -> {
            if (ofKey.get(0).command() == Command.RPUSH) {
              Response<List<String>> list = reads.lrange(key, 0, -1);
              checks.add(() -> checkList(ofKey, list.get(), violations));
            } else {
              Response<String> value = reads.get(key);
              Response<Long> ttl = reads.pttl(key);
              checks.add(() -> ofKey.forEach(w -> checkKey(w, value.get(), ttl.get(), violations)));
            }
          });
    }
    checks.forEach(Runnable::run);
    writes.stream()
        .filter(write -> write.outcome() == Outcome.UNEXPECTED)
        .forEach(write -> violations.add("unexpected exception: " + write));
    return violations;
  }

  /** Counts the calls that the report covers and that the node lacks. */
  static long lostCalls(ChaosLoss report, List<ChaosWrite> writes, NodeAddress node) {
    Map<String, List<ChaosWrite>> turns =
        writes.stream().collect(Collectors.groupingBy(ChaosWrite::turnId));
    try (Jedis jedis = new Jedis(node.host(), node.port(), TIMEOUT_MILLIS)) {
      return writes.stream()
          .filter(report::covers)
          .filter(write -> isLost(write, turns.get(write.turnId()), jedis))
          .count();
    }
  }

  /** A removal that found no key has changed nothing, so the data cannot refute its loss. */
  private static boolean isLost(ChaosWrite write, List<ChaosWrite> turn, Jedis jedis) {
    return switch (write.command()) {
      case RPUSH -> jedis.lpos(write.key(), Long.toString(write.turn())) == null;
      case INCR -> !jedis.exists(write.key()) && !wasSeen(turn);
      case DEL, PEXPIRE -> "0".equals(write.detail()) || jedis.pttl(write.key()) == NO_EXPIRY;
    };
  }

  /**
   * Whether a removal has found the key of this turn. If both were lost, so was the {@code RPUSH}
   * between them, which shows that loss only if it was acknowledged.
   */
  private static boolean wasSeen(List<ChaosWrite> turn) {
    return turn.size() == CALLS_PER_TURN
        && turn.stream().allMatch(ChaosWrite::isAcknowledged)
        && "1".equals(turn.get(CALLS_PER_TURN - 1).detail());
  }

  private static void checkList(
      List<ChaosWrite> writes, List<String> list, List<String> violations) {
    Set<String> elements = new HashSet<>();
    list.stream()
        .filter(element -> !elements.add(element))
        .forEach(element -> violations.add("doubled: " + element + " in " + writes.get(0).key()));
    for (ChaosWrite write : writes) {
      boolean present = elements.contains(Long.toString(write.turn()));
      if (DURABLE && write.isAcknowledged() && !present) {
        violations.add("lost: " + write);
      } else if (write.outcome() == Outcome.NOT_APPLIED && present) {
        violations.add("applied although refused: " + write);
      }
    }
  }

  /** Each key is incremented once. Only if that is acknowledged, it is removed once. */
  private static void checkKey(ChaosWrite write, String value, long ttl, List<String> violations) {
    boolean creates = write.command() == Command.INCR;
    String problem = "";
    if (value != null && !"1".equals(value)) {
      problem = "doubled";
    } else if (!DURABLE && !creates) {
      // A failover can lose the key or its removal, so only an expiry proves an effect.
      problem =
          write.outcome() == Outcome.NOT_APPLIED && ttl >= 0 ? "applied although refused" : "";
    } else if (write.isAcknowledged() && !"1".equals(write.detail())) {
      problem = creates ? "doubled" : "doubled, or the key was lost";
    } else if (write.isAcknowledged() && !creates) {
      problem = (write.command() == Command.DEL ? value != null : ttl == NO_EXPIRY) ? "lost" : "";
    } else if (write.outcome() == Outcome.NOT_APPLIED) {
      problem = (creates ? value != null : ttl != NO_EXPIRY) ? "applied although refused" : "";
    }
    if (!problem.isEmpty()) {
      violations.add("%s: %s (value %s, PTTL %d)".formatted(problem, write, value, ttl));
    }
  }
}
