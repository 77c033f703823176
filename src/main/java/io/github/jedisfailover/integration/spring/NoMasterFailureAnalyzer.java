package io.github.jedisfailover.integration.spring;

import io.github.jedisfailover.exceptions.MasterUnavailableException;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;
import redis.clients.jedis.exceptions.JedisAccessControlException;

/** A start without a master. */
final class NoMasterFailureAnalyzer extends AbstractFailureAnalyzer<MasterUnavailableException> {
  @Override
  protected FailureAnalysis analyze(Throwable root, MasterUnavailableException none) {
    if (none.getCause() instanceof JedisAccessControlException) {
      return new FailureAnalysis(
          "Redis rejects the application's user: " + none.getMessage(),
          "Correct the user, its password or its ACL rules as the description says. The client's settings are properties with the prefix jedis-failover, such as jedis-failover.durability.",
          none);
    }
    return new FailureAnalysis(
        "No Redis master: " + none.getMessage(),
        "Correct the cause that the description names. If the application must start while Redis is unavailable, set jedis-failover.start-timeout to 0.",
        none);
  }
}
