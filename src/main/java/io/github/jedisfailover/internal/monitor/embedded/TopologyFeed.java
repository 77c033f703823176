package io.github.jedisfailover.internal.monitor.embedded;

import io.github.jedisfailover.internal.base.runtime.Log;
import io.github.jedisfailover.internal.base.text.AvoidReason;
import io.github.jedisfailover.topology.MasterProcess;
import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.TopologySnapshot;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;

/** Hands the snapshots of one group to its subscribers; late ones get the last one at once. */
final class TopologyFeed {
  private static final Log log = Log.of(TopologyFeed.class);

  private final ReentrantLock lock = new ReentrantLock();
  private final List<Consumer<TopologySnapshot>> sinks = new CopyOnWriteArrayList<>();
  private TopologySnapshot last;
  private volatile MasterProcess process = MasterProcess.ANY;
  private volatile String trouble = "";
  private volatile Map<NodeAddress, AvoidReason> avoided = Map.of();

  /** Returns what ends the subscription. */
  Runnable subscribe(Consumer<TopologySnapshot> sink) {
    TopologySnapshot known;
    lock.lock();
    try {
      sinks.add(sink);
      known = last;
    } finally {
      lock.unlock();
    }
    if (known != null) {
      deliver(sink, known); // may come twice or late: receivers order by version
    }
    return () -> sinks.remove(sink);
  }

  /** Of the last snapshot's master. */
  MasterProcess process() {
    return process;
  }

  /** Why its master cannot be used, or why the one before was replaced; for people. */
  String trouble() {
    return trouble;
  }

  /** The replicas that reads use only as their last choice. */
  Map<NodeAddress, AvoidReason> avoided() {
    return avoided;
  }

  void publish(
      TopologySnapshot snapshot,
      MasterProcess judged,
      String why,
      Map<NodeAddress, AvoidReason> verdicts) {
    process = judged; // before anybody hears of the snapshot
    trouble = why;
    avoided = verdicts;
    lock.lock();
    try {
      last = snapshot;
    } finally {
      lock.unlock();
    }
    sinks.forEach(s -> deliver(s, snapshot));
  }

  private static void deliver(Consumer<TopologySnapshot> sink, TopologySnapshot snapshot) {
    try {
      sink.accept(snapshot);
    } catch (RuntimeException e) {
      log.error("Internal error in a receiver of topology updates. Please report this bug", e);
    }
  }
}
