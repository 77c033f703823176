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
        "Check that the Redis servers and the monitors or Sentinels are running and reachable, that"
            + " the credentials are valid, and that jedis-failover.master-name matches theirs. If"
            + " this application should run a monitor, set jedis-failover.listen. To start without"
            + " a master, set jedis-failover.start-timeout to 0.",
        none);
  }
}
