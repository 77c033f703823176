package io.github.jedisfailover.internal.program.doctor;

import io.github.jedisfailover.internal.base.text.ConfigAdvice;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Finds the failures that an acknowledged write would not survive although {@code copies} is set.
 * The monitors themselves report whether enough replicas are connected.
 */
@NullMarked
final class DurabilityRules {
  private DurabilityRules() {}

  static Stream<Finding> of(Facts facts) {
    boolean copiesSet =
        facts.monitors().stream().anyMatch(m -> m.copies() > 0)
            || facts.stored().filter(s -> s.copies() > 0).isPresent();
    return copiesSet
        ? Stream.of(copiesUnset(facts), inMemory(facts), startRole(facts)).flatMap(s -> s)
        : Stream.empty();
  }

  private static Stream<Finding> copiesUnset(Facts facts) {
    return Finding.ifAny(
        facts.monitors().stream()
            .filter(m -> m.knowsGroup() && m.copies() == 0)
            .map(MonitorFacts::address)
            .toList(),
        Rule.COPIES_UNCOUNTED,
        "The setting copies is 0 here but not on other monitors. A monitor without"
            + " it may promote a replica that lacks acknowledged writes.",
        "Set the same copies on all monitors, and remove Redis Sentinels from the group.");
  }

  private static Stream<Finding> inMemory(Facts facts) {
    return Finding.ifAny(
        facts.nodes(n -> isNot(n, "appendonly", "yes") || isNot(n, "appendfsync", "always")),
        Rule.COPIES_IN_MEMORY,
        "Writes are acknowledged before they are on disk. They survive any single"
            + " failure, but not a power loss on all nodes at once.",
        "If the nodes can fail together, run CONFIG SET appendonly yes and CONFIG SET appendfsync always"
            + ConfigAdvice.PERMANENT
            + ". Every write then waits for the disk. "
            + ConfigAdvice.AWAIT_APPEND_ONLY_FILE);
  }

  private static boolean isNot(NodeFacts node, String setting, String value) {
    return node.setting(setting).filter(actual -> !actual.equals(value)).isPresent();
  }

  private static Stream<Finding> startRole(Facts facts) {
    return Finding.ifAny(
        facts.nodes(n -> true),
        Rule.START_ROLE_UNSEEN,
        "The servers' start options cannot be checked. A server that restarts as a"
            + " master from an old snapshot can overwrite acknowledged writes on its"
            + " replicas.",
        "Start each server with --replicaof 127.0.0.1 1 on its command line. The"
            + " configuration file is not enough.");
  }
}
