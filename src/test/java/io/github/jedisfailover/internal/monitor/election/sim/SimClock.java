package io.github.jedisfailover.internal.monitor.election.sim;

import java.util.HexFormat;
import java.util.List;
import java.util.PriorityQueue;
import java.util.SplittableRandom;

/** The time, the pending events and all randomness of one run. */
final class SimClock {
  final SplittableRandom random;
  long now;

  private final PriorityQueue<Event> events = new PriorityQueue<>();
  private long scheduled;

  private record Event(long at, long number, Runnable action) implements Comparable<Event> {
    @Override
    public int compareTo(Event other) {
      return at == other.at ? Long.compare(number, other.number) : Long.compare(at, other.at);
    }
  }

  SimClock(long seed) {
    random = new SplittableRandom(seed);
  }

  void after(long millis, Runnable action) {
    events.add(new Event(now + Math.max(0, millis), scheduled++, action));
  }

  void run(long millis) {
    long end = now + millis;
    while (!events.isEmpty() && events.peek().at() <= end) {
      Event next = events.remove();
      now = next.at();
      next.action().run();
    }
    now = end;
  }

  boolean oneIn(int cases) {
    return random.nextInt(cases) == 0;
  }

  int between(int from, int to) {
    return random.nextInt(from, to + 1);
  }

  <T> T anyOf(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  /** Returns 40 hexadecimal digits, as in a run ID or a replication ID. */
  String newId() {
    byte[] bytes = new byte[20];
    random.nextBytes(bytes);
    return HexFormat.of().formatHex(bytes);
  }
}
