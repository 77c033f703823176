package io.github.jedisfailover.acceptance.election;

import io.github.jedisfailover.event.LostWrites;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.TimeUnit;

/** A proven report of lost writes, with its period in terms of {@link System#nanoTime()}. */
record ChaosLoss(String client, long writes, long fromNanos, long untilNanos) {
  static final String PREFIX = "lost ";

  /** The period is converted between two clocks twice, and a thread can be delayed in between. */
  private static final long TOLERANCE_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

  static ChaosLoss of(LostWrites report) {
    Instant now = Instant.now();
    long nanos = System.nanoTime();
    return new ChaosLoss(
        report.client(),
        report.writes(),
        nanos - Duration.between(report.from(), now).toNanos(),
        nanos - Duration.between(report.until(), now).toNanos());
  }

  static ChaosLoss parse(String line) {
    String[] words = line.substring(PREFIX.length()).split(" ", 4);
    return new ChaosLoss(
        words[0], Long.parseLong(words[1]), Long.parseLong(words[2]), Long.parseLong(words[3]));
  }

  /** Whether the reporting client has acknowledged the write within the period. */
  boolean covers(ChaosWrite write) {
    return write.isAcknowledged()
        && write.beginNanos() - untilNanos <= TOLERANCE_NANOS
        && fromNanos - write.endNanos() <= TOLERANCE_NANOS
        && write.client().equals(client);
  }

  String toLine() {
    return PREFIX + client + " " + writes + " " + fromNanos + " " + untilNanos;
  }
}
