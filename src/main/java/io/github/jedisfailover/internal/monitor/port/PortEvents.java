package io.github.jedisfailover.internal.monitor.port;

import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.NodeView;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * Derives Sentinel's events from the successive states of a port. Subscribers connect to the
 * address in {@code +switch-master} without a lookup, so that event waits for the confirmation. Not
 * thread-safe.
 */
@NullMarked
public final class PortEvents {
  private final String group;
  private PortState previous = PortState.STARTING;
  private PortState lastConfirmed = PortState.STARTING;

  /** One message in the format of Sentinel's {@code sentinelEvent}. */
  public record Event(String channel, String payload) {}

  public PortEvents(String group) {
    this.group = group;
  }

  /** Returns the events that lead from the previous state to this one. */
  public List<Event> next(PortState state) {
    List<Event> events = new ArrayList<>();
    if (state.confirmed()) {
      addUsableMaster(state, events);

    } else if (previous.confirmed() && isDown(state)) {
      events.add(new Event("+sdown", "master " + named(previous.master().orElseThrow())));
    }
    state.master().ifPresent(master -> addReplicas(state, master, events));
    // These change last, so that a call that fails loses no event.
    lastConfirmed = state.confirmed() ? state : lastConfirmed;
    previous = state;
    return events;
  }

  /** A master that is replaced by another one in a single step has not failed. */
  private boolean isDown(PortState state) {
    return state.master().isEmpty() || state.master().equals(previous.master());
  }

  /**
   * The first master is announced too, because a subscriber may have missed a failover while the
   * port was closed. So is a new process at the same address.
   */
  private void addUsableMaster(PortState state, List<Event> events) {
    NodeAddress master = state.master().orElseThrow();
    if (!previous.confirmed() && lastConfirmed.master().equals(Optional.of(master))) {
      events.add(new Event("-sdown", "master " + named(master)));
    }
    if (!state.hasSameCandidate(lastConfirmed)) {
      NodeAddress former = lastConfirmed.master().orElse(master);
      events.add(new Event("+switch-master", named(former) + " " + words(master)));
    }
  }

  private void addReplicas(PortState state, NodeAddress master, List<Event> events) {
    for (NodeView replica : state.snapshot().replicas()) {
      NodeAddress address = replica.address();
      String payload = "slave " + address + " " + words(address) + " @ " + named(master);
      Optional<NodeView> before =
          previous.snapshot().replicas().stream()
              .filter(r -> r.address().equals(address))
              .findAny();
      if (before.isEmpty()) {
        events.add(new Event("+slave", payload));
      }
      if (replica.fitForReads() != before.map(NodeView::fitForReads).orElse(true)) {
        events.add(new Event(replica.fitForReads() ? "-sdown" : "+sdown", payload));
      }
    }
  }

  private String named(NodeAddress master) {
    return group + " " + words(master);
  }

  private static String words(NodeAddress address) {
    return address.host() + " " + address.port();
  }
}
