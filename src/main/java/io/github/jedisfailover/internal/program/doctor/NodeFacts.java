package io.github.jedisfailover.internal.program.doctor;

import io.github.jedisfailover.internal.base.text.NodeInfo;
import io.github.jedisfailover.internal.base.text.Parsed;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * What one Redis server said of itself.
 *
 * @param announced whether a monitor or another node names this address
 * @param problem why there is no answer; empty if there is one
 * @param refuses whether the problem is an error that it replied: it lives
 * @param info its reply to {@code INFO}
 * @param config its settings, secrets only as {@value #SECRET}; empty if it tells none
 * @param access what else was asked; empty if it tells nothing
 */
public record NodeFacts(
    NodeAddress address,
    boolean announced,
    String problem,
    boolean refuses,
    NodeInfo info,
    Map<String, String> config,
    Access access) {
  /** Whom a replica copies that our monitors keep apart: nothing listens there. */
  public static final NodeAddress NOBODY = new NodeAddress("127.0.0.1", 1);

  /** In the place of a password that is set. */
  public static final String SECRET = "(set)";

  /** The {@link #problem} of an address whose {@code INFO} has no role. */
  public static final String NOT_A_SERVER =
      "this is not a Redis server, but probably a monitor or Sentinel";

  public NodeFacts {
    config = Map.copyOf(config);
  }

  /**
   * @param open whether the default user needs no password
   * @param watchers how many monitors listen for each other there
   * @param time its clock against that of this machine
   * @param ignoresRequirepass whether {@code requirepass} is set, but is not a password that the
   *     default user needs; empty if that user cannot be read
   * @param allowsRewrite whether the operator has declared that the server restarts after {@code
   *     CONFIG REWRITE}
   * @param disabled the commands that the server did not know
   */
  public record Access(
      Optional<Boolean> open,
      OptionalLong watchers,
      Optional<Time> time,
      Optional<Boolean> ignoresRequirepass,
      boolean allowsRewrite,
      Set<String> disabled) {
    public static final Access UNKNOWN =
        new Access(
            Optional.empty(),
            OptionalLong.empty(),
            Optional.empty(),
            Optional.empty(),
            false,
            Set.of());
  }

  /**
   * @param aheadMillis how much later it is there
   * @param withinMillis how far that may be off
   */
  public record Time(long aheadMillis, long withinMillis) {}

  /** One that answered, by an address that nobody is known to name. */
  public static NodeFacts told(
      NodeAddress address, NodeInfo info, Map<String, String> config, Access access) {
    return new NodeFacts(address, false, "", false, info, config, access);
  }

  /** One that gave no answer, or an error. */
  public static NodeFacts silent(NodeAddress address, String problem, boolean refuses) {
    return new NodeFacts(address, false, problem, refuses, NodeInfo.NONE, Map.of(), Access.UNKNOWN);
  }

  public NodeFacts asAnnounced() {
    return new NodeFacts(address, true, problem, refuses, info, config, access);
  }

  public boolean answered() {
    return problem.isEmpty();
  }

  public boolean master() {
    return info.master();
  }

  public boolean replica() {
    return info.replica();
  }

  /** Whether our monitors keep it from copying a master that lacks what it holds. */
  boolean keptApart(Facts facts) {
    boolean watched = facts.election().isPresent() || access.watchers().orElse(1) > 0;
    return watched && replica() && info.masterAddress().equals(Optional.of(NOBODY));
  }

  /** Empty if it is not known. */
  public Optional<String> setting(String name) {
    return Optional.ofNullable(config.get(name));
  }

  OptionalLong numberSetting(String name) {
    return setting(name).map(Parsed::number).orElse(OptionalLong.empty());
  }

  boolean ignoresRequirepass() {
    return access.ignoresRequirepass().orElse(false);
  }

  /** Returns whether the server has renamed or disabled this command. */
  public boolean lacks(String command) {
    return access.disabled().contains(command);
  }

  boolean has(String name, String value) {
    return value.equals(config.get(name));
  }

  boolean before7() {
    return info.version().matches("[1-6]\\..*");
  }

  /** Its place in the replication stream; -1 if unknown. */
  public long offset() {
    return info.offset().orElse(-1);
  }

  /** Since the link was lost; empty if it was never up. */
  OptionalLong linkDownSeconds() {
    OptionalLong since = info.linkDownSeconds();
    return since.orElse(-1) < 0 ? OptionalLong.empty() : since;
  }

  /** How often a key was looked up by a read, since it was started. */
  public long lookups() {
    return info.number("keyspace_hits").orElse(0) + info.number("keyspace_misses").orElse(0);
  }

  /** By what it chooses the keys that it gives up; empty if it gives up none, or is not known. */
  Optional<String> eviction() {
    String limit = setting("maxmemory").orElseGet(() -> info.field("maxmemory"));
    return limit.isEmpty() || limit.equals("0")
        ? Optional.empty()
        : Optional.of(setting("maxmemory-policy").orElseGet(() -> info.field("maxmemory_policy")));
  }

  /** Returns {@code maxmemory}, which is empty if it is 0 or unknown. */
  OptionalLong memoryLimit() {
    long limit = numberSetting("maxmemory").orElseGet(() -> info.number("maxmemory").orElse(0));
    return limit > 0 ? OptionalLong.of(limit) : OptionalLong.empty();
  }

  /** Setting or, where settings are hidden, what INFO says. */
  OptionalLong backlog() {
    OptionalLong set = numberSetting("repl-backlog-size");
    return set.isPresent() ? set : info.number("repl_backlog_size");
  }
}
