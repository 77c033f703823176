package io.github.jedisfailover.internal.client.pool.marker;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redis.clients.jedis.exceptions.JedisDataException;

class MarkerKeyTest {
  private static final long SECOND = 1_000_000_000;

  private final MarkerKey key = new MarkerKey("key", MarkerDatabase.OWN, "old", 100, 0);

  @ParameterizedTest
  @CsvSource({
    "new, 100, true",
    "new, 101, true",
    "new, 102, false",
    "new, 103, false",
    "new, 99, false",
    "new, -1, false",
    "new, -2, false",
    "old, 100, false",
    "'', 100, false"
  })
  void onlyAnEarlierStampOnAnotherProcessProvesAbsence(String runId, long expiry, boolean absent) {
    key.next();
    assertThat(key.next().isAbsentAt(runId, expiry)).isEqualTo(absent);
  }

  @Test
  void aRefusedMarkerProvesNothingAndKeepsItsKey() {
    Marker marker = key.next();
    marker.replied(new JedisDataException("NOREPLICAS Not enough good replicas to write."));
    assertThat(marker.isAbsentAt("new", 100)).isFalse();
    assertThat(key.reserve("old", 0, SECOND)).isTrue();
  }

  @Test
  void onlyTheLatestMarkerShowsAtOnceThatTheKeyIsMissing() {
    Marker overtaken = key.next();
    Marker latest = key.next();
    overtaken.replied(0L);
    assertThat(key.reserve("old", 0, SECOND)).isTrue();
    latest.replied(0L);
    assertThat(key.reserve("old", 0, SECOND)).isFalse();
  }

  @Test
  void aMissingKeyIsNoticedWhileBatchesAlwaysOverlap() {
    Marker earlier = key.next();
    for (int i = 0; i < 100; i++) {
      Marker later = key.next();
      earlier.replied(0L);
      earlier = later;
    }
    assertThat(key.reserve("old", 0, SECOND)).isFalse();
  }

  @Test
  void aMarkerMayOvertakeThoseOfAllOtherConnectionsOfALargePool() {
    for (int round = 0; round < 3; round++) {
      List<Marker> overtaken = Stream.generate(key::next).limit(500).toList();
      Marker first = key.next();
      overtaken.forEach(marker -> marker.replied(0L));
      first.replied(1L);
    }
    assertThat(key.reserve("old", 0, SECOND)).isTrue();
  }

  @Test
  void aKeyStaysUntilItsLatestDeadline() {
    key.reserve("old", 0, 30 * SECOND);
    key.reserve("old", SECOND, 5 * SECOND);
    assertThat(key.release(30 * SECOND)).isFalse();
    assertThat(key.release(31 * SECOND)).isTrue();
    assertThat(key.reserve("old", 31 * SECOND, 40 * SECOND)).isFalse();
  }

  @Test
  void aKeyIsReleasedBeforeItExpires() {
    key.reserve("old", 0, 3_600 * SECOND);
    assertThat(key.release(MarkerKey.TTL_MILLIS * 1_000_000 - 30 * SECOND)).isTrue();
  }

  @Test
  void aKeyIsReplacedAfterFiveMinutesOrAMillionStamps() {
    assertThat(key.isOld(299 * SECOND)).isFalse();
    assertThat(key.isOld(301 * SECOND)).isTrue();
    for (int i = 0; i <= 1_000_000; i++) {
      key.next();
    }
    assertThat(key.isOld(0)).isTrue();
  }

  @Test
  void anotherProcessNeedsItsOwnKey() {
    assertThat(key.reserve("new", 0, SECOND)).isFalse();
  }
}
