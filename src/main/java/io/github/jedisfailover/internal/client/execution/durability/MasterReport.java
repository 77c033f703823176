package io.github.jedisfailover.internal.client.execution.durability;

import io.github.jedisfailover.internal.base.text.ReplicationLink;
import io.github.jedisfailover.internal.client.lag.Position;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A master's reply to {@code ROLE} or {@code INFO}. The methods take the addresses that the
 * monitors report as stream readers.
 *
 * @param position null if the master did not report one
 */
@NullMarked
record MasterReport(@Nullable Position position, List<ReplicationLink> links) {
  static final MasterReport NONE = new MasterReport(null, List.of());

  int readers(Set<String> reported) {
    int readers = 0;
    for (ReplicationLink link : links) {
      readers += link.isReader(reported) ? 1 : 0;
    }
    return readers;
  }

  /**
   * Returns how many replicas are certain to have the writes that preceded this report.
   *
   * @param counted the reply to a {@code WAIT} between this report and the later one
   */
  long replicasAmong(long counted, MasterReport later, Set<String> reported) {
    // A reader may have acknowledged and then disconnected.
    int readers = Math.max(readers(reported), later.readers(reported));
    long byCount = Math.max(0, counted - readers);
    if (position == null
        || later.position == null
        || !position.history().equals(later.position.history())) {
      return byCount;
    }
    long offset = position.offset();
    return Math.max(
        byCount,
        later.links.stream()
            .filter(link -> !link.isReader(reported) && link.offset() >= offset)
            .count());
  }
}
