package io.github.jedisfailover.samples.guestbook;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.event.FailoverEvent;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class StoryTest {
  private final Story story = new Story(false);

  @Test
  void eventsAreSortedByTimeRegardlessOfArrivalOrder() {
    story.order("killed 7000");
    deliver("26379", 30, "+elected-leader");
    deliver("26379", 20, "+odown");
    deliver("26379", 25, "+sdown");
    deliver("26380", 10, "+sdown");

    assertThat(story.moments())
        .extracting(moment -> moment.since() + " " + moment.text() + " " + moment.monitors())
        .containsExactly(
            "0 You killed 7000 []",
            "10 Master 7000 is unreachable [26379, 26380]",
            "20 A quorum agrees that 7000 is down [26379]",
            "30 A failover leader is elected [26379]");
  }

  private void deliver(String monitor, int millis, String event) {
    Instant at = Instant.ofEpochMilli(story.moments().get(0).at() + millis);
    new FailoverEvent.MonitorReported("monitor-" + monitor, at, event, "master m 127.0.0.1 7000")
        .deliverTo(story.monitors());
  }
}
