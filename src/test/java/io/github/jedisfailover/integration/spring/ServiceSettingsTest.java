package io.github.jedisfailover.integration.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.base.settings.NamedSettings;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.HostAndPort;

/** Requires a decision for every setting on whether it reaches a service connection's server. */
class ServiceSettingsTest {
  /**
   * Spring has replaced {@code uri} by its parts, and a single server has no use for a monitor's
   * timings.
   */
  private static final String PASSED_ON =
      """
      blockingSocketTimeout cache.enabled cache.maxAge cache.maxBytes cache.maxSize
      cache.maxStaleness callTimeout clientName connectionName connectionTimeout consistency
      copyTimeout database downAfter failoverTimeout jmx masterName masterRebootDownAfterPeriod
      parallelSyncs pool.blockWhenExhausted pool.fairness pool.jmxEnabled pool.lifo pool.maxIdle
      pool.maxTotal pool.maxWait pool.minEvictableIdleDuration pool.minIdle
      pool.numTestsPerEvictionRun pool.testOnBorrow pool.testOnCreate pool.testOnReturn
      pool.testWhileIdle pool.timeBetweenEvictionRuns preset protocol readFrom restartGrace
      retry.initialBackoff retry.maxAttempts retry.maxBackoff retry.repeats retryWrites
      retryWritesKeyPrefix sharedConnections hungAfter
      sharedWriteLimit socketTimeout startTimeout subscribeByReadFrom touchKeys unreachableAfter
      uri warmConnections warmTimeout whenUncertain
      """;

  private static final String IGNORED =
      """
      addressMap copies durability election keyFile keyStore keyStorePassword listen
      listener.aclFile listener.aclLogMaxLen listener.bind listener.maxArguments listener.maxClients
      listener.maxRequestBytes listener.protectedMode listener.pubSub.hardBytes
      listener.pubSub.softBytes listener.pubSub.softTime listener.requirePass listener.timeout
      listener.tls.clients listener.tls.keyFile listener.tls.keyStore listener.tls.keyStorePassword
      listener.tls.port listener.tls.trustStore listener.tls.trustStorePassword listener.users
      mayLead monitorPassword monitorUser monitors nodes password quorum renameCommand
      sentinelPassword sentinelPort.listen sentinelPort.peers sentinelTls sentinelUser sentinels
      stateDirectory staticNodes tls tlsVerify trustStore trustStorePassword user voterTls.keyFile
      voterTls.keyStore voterTls.keyStorePassword voterTls.trustStore voterTls.trustStorePassword
      without zone zones
      """;

  @Test
  void everySettingIsClassified() {
    Map<String, Object> configured = new HashMap<>();
    NamedSettings.table().forEach(setting -> configured.put(setting.name(), "configured"));

    Map<String, Object> used = ServiceSettings.of(configured, new HostAndPort("container", 1), "");

    assertThat(configured.keySet())
        .filteredOn(name -> "configured".equals(used.get(name)))
        .as("settings that reach a test container; add those of the group to ServiceSettings.GROUP")
        .containsExactlyInAnyOrder(PASSED_ON.split("\\s+"));
    assertThat(configured.keySet())
        .filteredOn(name -> !"configured".equals(used.get(name)))
        .as("settings that a service connection ignores")
        .containsExactlyInAnyOrder(IGNORED.split("\\s+"));
  }
}
