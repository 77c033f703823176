package io.github.jedisfailover.internal.program.doctor;

import io.github.jedisfailover.internal.base.text.Parsed;
import io.github.jedisfailover.internal.base.text.ReadinessFields;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What one monitor or Redis Sentinel said about the group.
 *
 * @param host where it runs, as an IP address if its name can be resolved
 * @param problem why there is no answer; empty if there is one
 * @param refuses whether the problem is an error that it replied: it lives
 * @param id its own; empty if it does not tell
 * @param groups names of those that it watches; none if it does not tell
 * @param master its instance of {@code SENTINEL MASTER}; empty if it does not watch the group
 * @param quorumCheck what {@code SENTINEL CKQUORUM} says
 * @param tilt whether it trusts itself at the moment
 */
public record MonitorFacts(
    NodeAddress address,
    String host,
    String problem,
    boolean refuses,
    String id,
    List<String> groups,
    Map<String, String> master,
    List<Map<String, String>> replicas,
    List<Map<String, String>> peers,
    String quorumCheck,
    boolean tilt) {
  /** The {@link #problem} of an address at which a Redis server answers. */
  public static final String NOT_A_MONITOR = "this is a Redis server, not a monitor";

  public MonitorFacts {
    groups = List.copyOf(groups);
    master = Map.copyOf(master);
    replicas = List.copyOf(replicas);
    peers = List.copyOf(peers);
  }

  /** One that gave no answer, or an error. */
  public static MonitorFacts silent(
      NodeAddress address, String host, String problem, boolean refuses) {
    return new MonitorFacts(
        address, host, problem, refuses, "", List.of(), Map.of(), List.of(), List.of(), "", false);
  }

  public boolean answered() {
    return problem.isEmpty();
  }

  public boolean knowsGroup() {
    return !master.isEmpty();
  }

  public String field(String name) {
    return master.getOrDefault(name, "");
  }

  public long number(String name) {
    return Parsed.number(field(name)).orElse(-1);
  }

  /** How many replicas must have a replicated write; 0 if it counts none, as a Sentinel. */
  long copies() {
    return Math.max(0, number("copies"));
  }

  /** Why it gives no votes; empty if it does, or does not say. */
  String votesWithheld() {
    return field(ReadinessFields.VOTES_WITHHELD);
  }

  /** Whether it started without saved state and may not vote yet. */
  boolean stateMissing() {
    return number(ReadinessFields.STATE_MISSING) > 0;
  }

  boolean votes() {
    return votesWithheld().isEmpty() && !stateMissing();
  }

  public Optional<NodeAddress> masterAddress() {
    return address(master);
  }

  /** All monitors that it knows, with itself. */
  public int monitors() {
    return 1 + peers.size();
  }

  /** What it thinks of the master: {@code up}, {@code s_down} or {@code o_down}. */
  public String opinion() {
    return has(master, "o_down") ? "o_down" : has(master, "s_down") ? "s_down" : "up";
  }

  public static Optional<NodeAddress> address(Map<String, String> instance) {
    return Parsed.address(instance.getOrDefault("ip", ""), instance.getOrDefault("port", ""));
  }

  static boolean has(Map<String, String> instance, String flag) {
    return Arrays.asList(instance.getOrDefault("flags", "").split(",")).contains(flag);
  }

  static boolean up(Map<String, String> instance) {
    return !has(instance, "s_down") && !has(instance, "disconnected");
  }
}
