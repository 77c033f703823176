package io.github.jedisfailover.samples.demo;

import io.github.jedisfailover.event.FailoverEvent;
import io.github.jedisfailover.event.FailoverListener;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** What monitors and client report, as lines with the milliseconds since the last fault. */
final class Timeline {
  /** Sentinel's event name -> what it means to somebody who sees it for the first time. */
  private static final Map<String, String> MEANING =
      Map.ofEntries(
          Map.entry("+sdown", "SDOWN: marks the node as down"),
          Map.entry("-sdown", "node is reachable again"),
          Map.entry("+odown", "ODOWN: a quorum agrees"),
          Map.entry("-odown", "no longer ODOWN"),
          Map.entry("+try-failover", "starts an election"),
          Map.entry("+vote-for-leader", "votes"),
          Map.entry("+elected-leader", "ELECTED by a majority"),
          Map.entry("-failover-abort-not-elected", "election lost"),
          Map.entry("-failover-abort-no-good-slave", "no replica to promote"),
          Map.entry("+selected-slave", "replica chosen"),
          Map.entry("+promoted-slave", "PROMOTED"),
          Map.entry("+switch-master", "SWITCH: new master"),
          Map.entry("+slave-reconf-done", "replica reconfigured"),
          Map.entry("+failover-end", "failover complete"),
          Map.entry("+convert-to-slave", "DEMOTES the old master to a replica"),
          Map.entry("+tilt", "TILT: suspends actions after a pause"));

  /** With node election, the leader was elected before the fault and needs no votes. */
  private static final Map<String, String> WITH_NODE_ELECTION =
      Map.of(
          "+odown",
          "ODOWN: confirms the failure",
          "+try-failover",
          "starts a failover",
          "+vote-for-leader",
          "",
          "+elected-leader",
          "stores the new epoch on the nodes",
          "+selected-slave",
          "chooses a replica",
          "+promoted-slave",
          "has PROMOTED the replica",
          "+slave-reconf-done",
          "has reconfigured the other replica",
          "+failover-end",
          "completes the failover",
          "+switch-master",
          "SWITCH: now watches the new master");

  private final Map<String, String> meanings = new HashMap<>(MEANING);
  private final Screen screen;
  private final boolean election;
  private final Map<String, Long> first = new ConcurrentHashMap<>();
  private final List<String> switches = new CopyOnWriteArrayList<>();
  private volatile Instant zero = Instant.now();
  private volatile boolean shown;

  Timeline(Screen screen, boolean election) {
    if (election) {
      meanings.putAll(WITH_NODE_ELECTION);
    }
    this.screen = screen;
    this.election = election;
  }

  /** Times count from here. */
  void fault(Instant at) {
    zero = at;
    first.clear();
    shown = true;
  }

  /** What is reported while everything is being closed is of no interest. */
  void end() {
    shown = false;
  }

  /** When, in milliseconds after the fault, this was seen for the first time. */
  OptionalLong first(String name) {
    Long at = first.get(name);
    return at == null ? OptionalLong.empty() : OptionalLong.of(at);
  }

  /** Payloads of all {@code +switch-master} events since the start, each once. */
  List<String> switches() {
    return switches.stream().distinct().toList();
  }

  void mark(String name, String text) {
    mark(Instant.now(), name, text);
  }

  private void mark(Instant at, String name, String text) {
    long millis = Duration.between(zero, at).toMillis();
    first.putIfAbsent(name, millis);
    if (shown) {
      screen.say(Screen.Style.EVENT, String.format("%+7d ms  %s", millis, text));
    }
  }

  FailoverListener monitors() {
    return new FailoverListener() {
      @Override
      public void onMonitorReported(FailoverEvent.MonitorReported event) {
        if (event.name().equals("+switch-master")) {
          switches.add(event.payload());
        }
        String meaning = meanings.getOrDefault(event.name(), "");
        if (!meaning.isEmpty()) {
          String what = event.name() + " " + event.payload();
          // With node election, only the leader reports these events.
          String label = election ? "leader" : event.client().replace('-', ' ');
          mark(event.at(), event.name(), String.format("%-14s %-38s %s", label, meaning, what));
        }
      }
    };
  }

  FailoverListener client() {
    return new FailoverListener() {
      @Override
      public void onTopologyChanged(FailoverEvent.TopologyChanged event) {
        if (event.masterChanged()) {
          String master = event.after().master().map(m -> m.address().toString()).orElse("none");
          mark(
              event.at(),
              "pool-swap",
              String.format("%-14s %-38s %s", "client", "SWITCH: writes now go to", master));
        }
      }

      @Override
      public void onConnectionsCut(FailoverEvent.ConnectionsCut event) {
        String text = event.connections() + " connections to " + event.node();
        mark(event.at(), "cut", String.format("%-14s %-38s %s", "client", "CLOSED", text));
      }
    };
  }
}
