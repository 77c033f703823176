package io.github.jedisfailover.samples.guestbook;

import io.github.jedisfailover.event.FailoverEvent;
import io.github.jedisfailover.event.FailoverListener;
import io.github.jedisfailover.topology.TopologySnapshot;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.locks.ReentrantLock;

/** What visitor, monitors and client did, in words, with the time since the last order. */
final class Story {
  private static final int KEPT = 60;

  private final ReentrantLock lock = new ReentrantLock();
  private final List<Moment> moments = new ArrayList<>();
  private final boolean election;
  private Instant begin = Instant.now();

  Story(boolean election) {
    this.election = election;
  }

  /**
   * One line of the story.
   *
   * @param at wall-clock time in milliseconds
   * @param since milliseconds since the last order
   * @param monitors ports of those that said it; none if it was somebody else
   * @param text in words
   * @param kind {@code order}, {@code switch} or {@code event}
   */
  record Moment(long at, long since, List<String> monitors, String text, String kind) {
    private Moment alsoSaidBy(String monitor, Instant when) {
      List<String> all = new ArrayList<>(monitors);
      all.add(monitor);
      long sooner = Math.max(0, at - when.toEpochMilli());
      return new Moment(at - sooner, since - sooner, List.copyOf(all), text, kind);
    }
  }

  /** Somebody pressed a button: times count from here. */
  void order(String what) {
    lock.lock();
    try {
      begin = Instant.now();
      tell(begin, "You " + what, "order");
    } finally {
      lock.unlock();
    }
  }

  /** Something that was ordered and did not work. */
  void failed(String what) {
    tell(Instant.now(), what, "event");
  }

  /** Adds the reason why a call threw, unless the previous line has it. */
  void callFailed(String reason) {
    String text = "A call failed: " + reason;
    List<Moment> all = moments();
    if (all.isEmpty() || !all.get(all.size() - 1).text().equals(text)) {
      failed(text);
    }
  }

  List<Moment> moments() {
    lock.lock();
    try {
      return List.copyOf(moments);
    } finally {
      lock.unlock();
    }
  }

  private void tell(Instant at, String text, String kind) {
    tell(at, List.of(), text, kind);
  }

  private void tell(Instant at, List<String> monitors, String text, String kind) {
    lock.lock();
    try {
      long since = at.toEpochMilli() - begin.toEpochMilli();
      place(new Moment(at.toEpochMilli(), since, monitors, text, kind));
      if (moments.size() > KEPT) {
        moments.remove(0);
      }
    } finally {
      lock.unlock();
    }
  }

  /** Monitors and client tell on threads of their own, so what came first may be heard later. */
  private void place(Moment moment) {
    int index = moments.size();
    while (index > 0
        && moments.get(index - 1).at() > moment.at()
        && !moments.get(index - 1).kind().equals("order")) {
      index--;
    }
    moments.add(index, moment);
  }

  /** What several monitors say of the same thing is one line. */
  private void say(Instant at, String monitor, String text) {
    lock.lock();
    try {
      for (int i = moments.size() - 1; i >= 0; i--) {
        Moment earlier = moments.get(i);
        if (earlier.kind().equals("order")) {
          break;
        }
        if (earlier.text().equals(text) && !earlier.monitors().contains(monitor)) {
          moments.remove(i);
          place(earlier.alsoSaidBy(monitor, at));
          return;
        }
      }
      tell(at, List.of(monitor), text, "event");
    } finally {
      lock.unlock();
    }
  }

  /** For the monitors: Sentinel's events, in words. */
  FailoverListener monitors() {
    return new FailoverListener() {
      @Override
      public void onMonitorReported(FailoverEvent.MonitorReported event) {
        String what = inWords(event.name(), event.payload().split(" "));
        if (!what.isEmpty()) {
          say(event.at(), event.client().replace("monitor-", ""), what);
        }
      }
    };
  }

  /**
   * @param payload {@code <kind> <name> <host> <port> ...}; of a switch {@code <name> <old host>
   *     <old port> <new host> <new port>}
   */
  private String inWords(String event, String[] payload) {
    String port = payload.length > 3 ? payload[3] : "";
    String node = (payload[0].equals("slave") ? "Replica " : "Master ") + port;
    return switch (event) {
      case "+sdown" -> node + " is unreachable";
      case "-sdown" -> port + " is reachable again";
      case "+odown" ->
          (election ? "The leader confirms that " : "A quorum agrees that ") + port + " is down";
      case "+vote-for-leader" -> election ? "" : "Votes are cast for a failover leader";
      case "+elected-leader" -> election ? "" : "A failover leader is elected";
      case "+selected-slave" -> port + " is the best replica";
      case "-failover-abort-no-good-slave" -> "No replica can be promoted";
      case "+promoted-slave" -> port + " is promoted";
      case "+switch-master" -> payload[4] + " is the new master";
      case "+slave-reconf-done" -> port + " replicates from the new master";
      case "+convert-to-slave" -> port + " returned as a master and is made a replica";
      default -> "";
    };
  }

  /** For the client: where its writes go. */
  FailoverListener client() {
    return new FailoverListener() {
      @Override
      public void onTopologyChanged(FailoverEvent.TopologyChanged event) {
        boolean first = event.before().equals(TopologySnapshot.UNKNOWN);
        if (event.masterChanged() && !first && event.after().master().isPresent()) {
          int port = event.after().master().get().address().port();
          tell(event.at(), "The client sends writes to " + port, "switch");
        }
      }

      @Override
      public void onWritesResumed(FailoverEvent.WritesResumed event) {
        long gap = event.gap().toMillis();
        String text =
            String.format(
                Locale.ROOT,
                "The first write on %d succeeds %,d ms after the last on %d",
                event.to().port(),
                gap,
                event.from().port());
        tell(event.at(), text, "event");
      }
    };
  }
}
