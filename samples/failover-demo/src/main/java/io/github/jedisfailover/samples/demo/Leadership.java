package io.github.jedisfailover.samples.demo;

import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.RedisFailoverClient;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.awaitility.core.ConditionTimeoutException;

/**
 * A client's lead in node election, as its {@code dump()} reports it. That text can change, so
 * applications should use the metric {@code jedis.failover.election.leader} instead.
 *
 * @param nodes the nodes that take part in the election
 */
record Leadership(String nodes) {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final Pattern LEADS =
      Pattern.compile("this client leads \\(term \\d+, nodes \\[(.*?)]\\)");

  /** Returns empty if the client is not the leader. */
  static Optional<Leadership> of(RedisFailoverClient client) {
    Matcher leads = LEADS.matcher(client.dump());
    return leads.find() ? Optional.of(new Leadership(leads.group(1))) : Optional.empty();
  }

  static Leadership awaitElected(RedisFailoverClient client) {
    try {
      return await().atMost(TIMEOUT).until(() -> of(client), Optional::isPresent).orElseThrow();
    } catch (ConditionTimeoutException e) {
      throw new IllegalStateException(
          "the client was not elected within %d s: %s"
              .formatted(TIMEOUT.toSeconds(), client.health().reasons()),
          e);
    }
  }
}
