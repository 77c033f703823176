package io.github.jedisfailover.internal.base.text;

import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/** Finds the nodes that could not authenticate as replicas, for the monitors and {@code doctor}. */
@NullMarked
public final class MasterauthRule {
  public static final String PROBLEM =
      "masterauth is not set although the group has a password. A node without it"
          + " cannot replicate from the new master after a failover.";

  public static final String REMEDY =
      "Set masterauth (and masteruser for an ACL user) on all nodes, including the master.";

  private MasterauthRule() {}

  /** Any node can become the master. Both predicates must be false for an unknown value. */
  public static <N> List<N> affected(
      Collection<N> nodes, Predicate<N> needsPassword, Predicate<N> lacksMasterauth) {
    return nodes.stream().anyMatch(needsPassword)
        ? nodes.stream().filter(lacksMasterauth).toList()
        : List.of();
  }
}
