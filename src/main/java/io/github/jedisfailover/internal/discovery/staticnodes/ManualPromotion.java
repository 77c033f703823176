package io.github.jedisfailover.internal.discovery.staticnodes;

import io.github.jedisfailover.config.PromoteOption;
import io.github.jedisfailover.internal.base.runtime.Log;
import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.discovery.NodeOrders;
import io.github.jedisfailover.internal.discovery.NodeWord;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisException;

/** One promotion by hand: asks, checks, and makes the replica the master. Used by one thread. */
final class ManualPromotion {
  private static final Log log = Log.of(ManualPromotion.class);

  private final NodeOrders orders;
  private final MonotonicClock clock;
  private final NodeAddress target;
  private final boolean forced;
  private StaticRule.Known known;
  private boolean handedOver;

  ManualPromotion(
      NodeOrders orders,
      MonotonicClock clock,
      NodeAddress target,
      Set<PromoteOption> options,
      StaticRule.Known known) {
    this.orders = orders;
    this.clock = clock;
    this.target = target;
    this.forced = options.contains(PromoteOption.FORCE);
    this.known = known;
  }

  /**
   * @return why it is not done; empty if it was
   */
  Optional<String> run(List<NodeAddress> nodes) {
    Map<NodeAddress, NodeWord> answers = new TreeMap<>();
    nodes.forEach(n -> orders.ask(n).ifPresent(w -> answers.put(n, w)));
    known = believed(answers);
    List<NodeAddress> names = new ArrayList<>(List.of(target));
    Optional.ofNullable(known.master()).ifPresent(names::add);
    Map<NodeAddress, NodeWord> servers = StaticRule.servers(answers, names);
    Optional<String> no = ManualPromotionChecks.impossible(target, servers, known);
    if (no.isPresent()) {
      return no;
    }
    List<String> doubts = ManualPromotionChecks.doubts(target, servers, known);
    if (!doubts.isEmpty() && !forced) {
      return Optional.of(String.join("; ", doubts));
    }
    doubts.forEach(this::overruled);
    NodeWord old = known.master() == null ? null : servers.get(known.master());
    return old != null && old.master() ? handOver() : promote();
  }

  /** Who just began to look may not have heard the master yet, or never hear it. */
  private StaticRule.Known believed(Map<NodeAddress, NodeWord> answers) {
    if (known.master() != null) {
      return known;
    }
    StaticRule.Known first = StaticRule.believe(answers, known);
    return first.master() == null ? StaticRule.presumed(answers) : first;
  }

  /** What was believed when it began. */
  StaticRule.Known known() {
    return known;
  }

  private void overruled(String doubt) {
    log.warn("[promote] forcing the promotion of {} despite a failed check: {}", target, doubt);
  }

  /** Whether the old master lived, and has to be a replica from now on. */
  boolean handedOver() {
    return handedOver;
  }

  /** An order without a reply may have been obeyed: the node says what it is. */
  private Optional<String> promote() {
    try {
      orders.promote(target);
      return Optional.empty();
    } catch (JedisDataException e) {
      return Optional.of("ABORTED " + target + " could not be promoted: " + e.getMessage());
    } catch (JedisException e) {
      Optional<NodeWord> word = orders.ask(target);
      if (word.filter(NodeWord::master).isPresent()) {
        return Optional.empty();
      }
      return Optional.of(
          "ABORTED "
              + target
              + (word.isPresent()
                  ? " could not be promoted: "
                  : " has not responded since REPLICAOF NO ONE and may be a second master: ")
              + e.getMessage());
    }
  }

  /** Its writes wait until the replica has all of them. */
  private Optional<String> handOver() {
    NodeAddress old = known.master();
    WritePause pause = new WritePause(orders, clock, old);
    Optional<String> notReady = pause.untilCopiedBy(target);
    if (notReady.isPresent() && (!forced || Thread.currentThread().isInterrupted())) {
      pause.end();
      return notReady;
    }
    notReady.ifPresent(this::overruled);
    Optional<String> no = promote();
    if (no.isEmpty()) {
      no = pause.isOver() && !forced ? takenBack(pause.tooLate()) : demote(pause);
    }
    pause.end();
    return no;
  }

  /** A master that refuses stays the only one; one that is silent has to follow when it is back. */
  private Optional<String> demote(WritePause pause) {
    NodeAddress old = known.master();
    handedOver = true;
    try {
      orders.replicaOf(old, target);
      if (pause.isOver()) {
        log.warn(
            "[promote] {} was demoted after its write pause had ended. Writes that it accepted in"
                + " between are lost",
            old);
      }
      return Optional.empty();
    } catch (JedisException e) {
      Optional<NodeWord> word = orders.ask(old);
      if (word.filter(w -> !w.master()).isPresent()) {
        return Optional.empty(); // the reply alone was lost
      }
      if (word.isPresent() && !forced) {
        handedOver = false;
        return takenBack(old + " could not be demoted: " + e.getMessage());
      }
      log.warn(
          "[promote] cannot demote {} yet, retrying. Writes that it accepts until then will be"
              + " lost: {}",
          old,
          e.getMessage());
      return Optional.empty();
    }
  }

  /** Nobody was told of the new master, so nobody wrote there. */
  private Optional<String> takenBack(String why) {
    try {
      orders.replicaOf(target, known.master());
      return Optional.of("ABORTED and rolled back: " + why);
    } catch (JedisException e) {
      return Optional.of(
          "ABORTED "
              + why
              + "; "
              + target
              + " may be a second master because the rollback failed: "
              + e);
    }
  }
}
