package io.github.jedisfailover.acceptance.stalls;

import static io.github.jedisfailover.acceptance.stalls.StallStage.DEFAULTS;
import static io.github.jedisfailover.acceptance.stalls.StallStage.SOCKET_TIMEOUT;

import io.github.jedisfailover.RoutedJedis;
import io.github.jedisfailover.config.Durability;
import io.github.jedisfailover.testsupport.NeedsRedis7;
import java.time.Duration;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The limits of a sent write's wait. All writes start together at a master that stays frozen. */
@NeedsRedis7("PEXPIRETIME")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class EndOfWaitIT {
  private static final Duration LIMIT = Duration.ofSeconds(4);

  private final Map<Case, List<Caller>> callers = new EnumMap<>(Case.class);
  private final Map<Case, Writes> writes = new EnumMap<>(Case.class);
  private StallStage stage;

  enum Case {
    PLAIN,
    FAILING_FAST,
    NAMED_FAILING_FAST,
    SHORT_CALL_TIMEOUT,
    CALL_TIMEOUT,
    NAMED_CALL_TIMEOUT,
    WITHIN,
    NAMED_WITHIN,
    UNLIMITED,
    NAMED;

    List<Caller> callers(StallStage stage) {
      if (this != PLAIN) {
        Map<String, String> settings = new HashMap<>(settings());
        if (this != UNLIMITED && this != NAMED) {
          // A replicated write is multiplexed only if this timeout fits into its deadline.
          settings.put("copyTimeout", "500ms");
        }
        return stage.callers(name(), settings);
      }
      // Replicated writes and transact wait for a master even without the setting.
      return Stream.of(WritePath.values())
          .filter(path -> path != WritePath.TRANSACT)
          .map(path -> stage.caller(name(), settings(), path, Durability.ASYNC))
          .toList();
    }

    Map<String, String> settings() {
      return switch (this) {
        case PLAIN -> StallStage.NOT_RETRYING;
        case SHORT_CALL_TIMEOUT -> Map.of("callTimeout", "1500ms");
        case CALL_TIMEOUT -> Map.of("callTimeout", LIMIT.toSeconds() + "s");
        case NAMED_CALL_TIMEOUT ->
            Map.of("socketTimeout", "2s", "callTimeout", LIMIT.toSeconds() + "s");
        case NAMED, NAMED_WITHIN, NAMED_FAILING_FAST -> Map.of("socketTimeout", "2s");
        default -> DEFAULTS;
      };
    }

    RoutedJedis view(RoutedJedis redis) {
      return switch (this) {
        case FAILING_FAST, NAMED_FAILING_FAST -> redis.failingFast();
        case WITHIN, NAMED_WITHIN -> redis.within(LIMIT);
        default -> redis;
      };
    }
  }

  @BeforeAll
  void writeToAFrozenMaster() {
    stage = new StallStage();
    for (Case kind : Case.values()) {
      callers.put(kind, kind.callers(stage));
    }
    stage.warmUp();
    stage.master.freeze();
    callers.forEach((kind, group) -> writes.put(kind, Writes.start(group, kind::view)));
  }

  @AfterAll
  void close() {
    stage.close();
  }

  @ParameterizedTest
  @EnumSource(names = {"PLAIN", "FAILING_FAST", "NAMED_FAILING_FAST", "SHORT_CALL_TIMEOUT"})
  void theSocketTimeoutEndsTheWait(Case kind) {
    writes.get(kind).assertFailedAfter(SOCKET_TIMEOUT);
  }

  @ParameterizedTest
  @EnumSource(names = {"CALL_TIMEOUT", "NAMED_CALL_TIMEOUT", "WITHIN", "NAMED_WITHIN"})
  void theDeadlineEndsTheWait(Case kind) {
    writes.get(kind).assertFailedAfter(LIMIT);
  }

  @ParameterizedTest
  @EnumSource(names = {"UNLIMITED", "NAMED"})
  void aFailoverEndsTheWaitWithARetry(Case kind) {
    writes.get(Case.CALL_TIMEOUT).assertFailedAfter(LIMIT);
    writes.get(kind).assertWaiting();

    stage.failOver(callers.get(kind));

    writes.get(kind).assertCounted(1, stage.successor);
  }
}
