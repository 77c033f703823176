package io.github.jedisfailover.integration.spring;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.health.HealthReport;
import io.github.jedisfailover.health.HealthStatus;
import java.util.Objects;
import org.springframework.boot.health.contributor.AbstractHealthIndicator;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.Status;

/**
 * Reports the client's health, which takes up to 200 ms. Keep it out of liveness and readiness
 * groups. {@code DEGRADED} means that calls are served but that the next fault may not be survived.
 * Thread-safe.
 */
public class JedisFailoverHealthIndicator extends AbstractHealthIndicator {
  /** Calls are served, but the next fault may not be survived. */
  public static final Status DEGRADED = new Status("DEGRADED");

  private final RedisFailoverClient client;

  /**
   * For one client.
   *
   * @param client whose health is told
   */
  public JedisFailoverHealthIndicator(RedisFailoverClient client) {
    this.client = Objects.requireNonNull(client, "client");
  }

  @Override
  protected void doHealthCheck(Health.Builder builder) {
    HealthReport report = client.health();
    builder.status(status(report.status())).withDetails(HealthDetails.of(report));
  }

  private static Status status(HealthStatus status) {
    return switch (status) {
      case UP -> Status.UP;
      case DEGRADED -> DEGRADED;
      case DOWN -> Status.DOWN;
    };
  }
}
