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
        "Correct the cause that the description names. If the application must start while Redis is unavailable, set jedis-failover.start-timeout to 0.",
        none);
  }
}
