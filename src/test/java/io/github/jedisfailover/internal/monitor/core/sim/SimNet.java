package io.github.jedisfailover.internal.monitor.core.sim;

import java.util.HashMap;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Random;

/** Time, and the network between addresses; both from one seed. */
class SimNet {
  private record Event(long at, long order, Runnable run) implements Comparable<Event> {
    @Override
    public int compareTo(Event o) {
      return at != o.at ? Long.compare(at, o.at) : Long.compare(order, o.order);
    }
  }

  private record Pair(Object a, Object b) {}

  final Random random;
  private final PriorityQueue<Event> events = new PriorityQueue<>();
  private final Map<Pair, Long> cuts = new HashMap<>();
  private final Map<Pair, Long> refusals = new HashMap<>();
  private final Map<Pair, Long> arrivals = new HashMap<>();
  private long order;
  private long lastCutEnds;
  long now = 1_000_000;
  boolean faults = true;

  /** Whether nothing overtakes on its way, as in one connection. */
  boolean inOrder;

  /** Most milliseconds that a message takes without a fault. */
  int slowest = 3;

  /** Whether others can come between an order and the INFO that follows it. */
  boolean ordersCross;

  SimNet(long seed) {
    this.random = new Random(seed);
  }

  void at(long delay, Runnable run) {
    events.add(new Event(now + delay, order++, run));
  }

  void runFor(long millis) {
    long end = now + millis;
    while (!events.isEmpty() && events.peek().at() <= end) {
      Event e = events.poll();
      now = e.at();
      e.run().run();
    }
    now = end;
  }

  private long delay() {
    return faults && random.nextInt(20) == 0 ? random.nextInt(400) : 1 + random.nextInt(slowest);
  }

  private boolean lost() {
    return faults && random.nextInt(50) == 0;
  }

  void cut(Object a, Object b, long millis) {
    cuts.put(new Pair(a, b), now + millis);
    cuts.put(new Pair(b, a), now + millis);
    lastCutEnds = Math.max(lastCutEnds, now + millis);
  }

  /** A firewall on the way refuses connections, and resets those that stand. */
  void refuse(Object a, Object b, long millis) {
    cut(a, b, millis);
    refusals.put(new Pair(a, b), now + millis);
  }

  /** Whether somebody answers for the far end: else what is sent to it vanishes. */
  boolean refuses(Object from, Object to) {
    return !refusals.isEmpty() && refusals.getOrDefault(new Pair(from, to), 0L) > now;
  }

  boolean connected(Object a, Object b) {
    return connectedSince(a, b, now);
  }

  boolean connectedSince(Object a, Object b, long since) {
    return since >= lastCutEnds || cuts.getOrDefault(new Pair(a, b), 0L) <= since;
  }

  /** Calls {@code arrive} at the far end after a while, unless the message is lost or cut off. */
  void send(Object from, Object to, Runnable arrive) {
    if (connected(from, to) && !lost()) {
      long at = now + delay();
      if (inOrder) {
        at = Math.max(at, arrivals.getOrDefault(new Pair(from, to), 0L));
        arrivals.put(new Pair(from, to), at);
      }
      at(at - now, arrive);
    }
  }

  void mendAll() {
    cuts.replaceAll((pair, until) -> Math.min(until, now));
    refusals.clear();
  }
}
