package io.github.jedisfailover.internal.base.text;

import io.github.jedisfailover.topology.NodeAddress;
import org.jspecify.annotations.NullMarked;

/**
 * The texts for an address in {@code nodes} that leads to a Sentinel or a monitor. The settings
 * that they name are spelled the same in Spring.
 */
@NullMarked
public final class SentinelAsNode {
  public static final String KIND = "a monitor or Sentinel, not a Redis server";

  public static final String ADVICE =
      "List only Redis servers in 'nodes'. To use Sentinels, list them in 'sentinels', and remove any other failover mode such as 'election'";

  /** Follows the address, or another subject. */
  public static final String PROBLEM = "is " + KIND + ". " + ADVICE;

  private SentinelAsNode() {}

  /** Returns the problem and the advice as sentences, without the final period. */
  public static String describe(NodeAddress address) {
    return "Node " + address + " " + PROBLEM;
  }
}
