package io.github.jedisfailover.internal.base.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.config.Consistency;
import io.github.jedisfailover.config.Durability;
import io.github.jedisfailover.config.ReadFrom;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DefaultConsistencyTest {
  private static ResolvedConfig resolve(Consumer<ClientDraft> change) {
    return new ClientDraft().resolve().with(change);
  }

  @ParameterizedTest
  @CsvSource({
    "replicaPreferred, STRONG",
    "masterPreferred, STRONG",
    "any, STRONG",
    "lowestLatency, FOLLOWING",
    "replicaPreferred;subnet=10.1.0.0/16, FOLLOWING",
    "replicaPreferred;within=1s, FOLLOWING",
    "replica, FOLLOWING"
  })
  void thePolicyOfAViewDecides(String policy, Consistency expected) {
    assertThat(resolve(draft -> {}).consistencyOf(ReadFrom.parse(policy))).isEqualTo(expected);
  }

  @Test
  void theDefaultFollowsAChangeOfTheDurabilityOrThePolicy() {
    ResolvedConfig async = resolve(draft -> draft.set(ClientSettings.DURABILITY, Durability.ASYNC));
    assertThat(async.consistency()).isEqualTo(Consistency.FOLLOWING);
    assertThat(
            async.with(d -> d.set(ClientSettings.DURABILITY, Durability.REPLICATED)).consistency())
        .isEqualTo(Consistency.STRONG);

    ReadFrom zone = ReadFrom.zone("a", Map.of());
    assertThat(resolve(draft -> draft.set(ClientSettings.READ_FROM, zone)).consistency())
        .isEqualTo(Consistency.FOLLOWING);
  }

  @Test
  void anExplicitValueAppliesToNearbyNodesToo() {
    ResolvedConfig strong = resolve(d -> d.set(ClientSettings.CONSISTENCY, Consistency.STRONG));

    assertThat(strong.consistencyOf(ReadFrom.LOWEST_LATENCY)).isEqualTo(Consistency.STRONG);
  }

  @Test
  void strongWithAsyncIsRejectedAtTheStart() {
    assertThatThrownBy(
            () ->
                RedisFailoverClient.builder()
                    .settings(
                        Map.of(
                            "nodes", "127.0.0.1:1", "consistency", "strong", "durability", "async"))
                    .build())
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("consistency 'strong' cannot be combined with durability 'async'");
  }
}
