package io.github.jedisfailover.integration.spring;

import io.github.jedisfailover.exceptions.MasterUnavailableException;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;

/** A start without a master. */
final class NoMasterFailureAnalyzer extends AbstractFailureAnalyzer<MasterUnavailableException> {
  @Override
  protected FailureAnalysis analyze(Throwable root, MasterUnavailableException none) {
    return new FailureAnalysis(
        "No Redis master: " + none.getMessage(),
        "Check that the Redis servers and any monitors or Sentinels are running and reachable, that"
            + " the credentials are valid, and that jedis-failover.master-name is the same everywhere."
            + " With jedis-failover.monitors, set jedis-failover.listen if this application should"
            + " run a monitor. To start without a master, set jedis-failover.start-timeout to 0.",
        none);
  }
}
