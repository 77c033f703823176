package io.github.jedisfailover.integration.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import ch.qos.logback.classic.Level;
import io.github.jedisfailover.RedisFailover;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.testing.Access;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.LogLines;
import io.github.jedisfailover.testsupport.TlsAccess;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.LazyInitializationBeanFactoryPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.container.ContainerImageMetadata;
import org.springframework.boot.data.redis.autoconfigure.DataRedisAutoConfiguration;
import org.springframework.boot.data.redis.autoconfigure.DataRedisConnectionDetails;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.pem.PemSslStoreBundle;
import org.springframework.boot.ssl.pem.PemSslStoreDetails;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.data.redis.core.StringRedisTemplate;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.RedisClient;

/**
 * Checks whether connection details or properties choose the servers. The beans are marked as Boot
 * marks its service connections, and {@link ServiceContainerIT} uses real ones.
 */
@Tag("spring")
class ServicePrecedenceIT {
  private static final ApplicationContextRunner BOOT =
      new ApplicationContextRunner()
          .withConfiguration(
              AutoConfigurations.of(
                  JedisFailoverAutoConfiguration.class,
                  UnusedSettingsAutoConfiguration.class,
                  DataRedisAutoConfiguration.class));
  private static final String IGNORED = "ignores the address";

  private final RedisServers servers = RedisServers.open();
  private final RedisNode configured = servers.start();
  private final RedisNode container = servers.start();
  private final LogLines warnings = LogLines.from(Level.WARN);
  private final ApplicationContextRunner application =
      BOOT.withPropertyValues("jedis-failover.nodes=" + configured);

  record Details(RedisNode node, String getPassword, SslBundle getSslBundle)
      implements DataRedisConnectionDetails {
    Details(RedisNode node) {
      this(node, null, null);
    }

    @Override
    public Standalone getStandalone() {
      return Standalone.of("localhost", node.port());
    }

    ApplicationContextRunner asService(ApplicationContextRunner runner) {
      return runner.withBean(Details.class, () -> this, new ContainerImageMetadata("redis")::addTo);
    }
  }

  @AfterEach
  void close() {
    warnings.close();
    servers.close();
  }

  /** The placeholder is the configured server, whose port is therefore also in use. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "uri=rediss+failover://app:secret@%1$s?unreachableAfter=3s",
        "uri=rediss+failover://app:secret@%1$s",
        "nodes=%1$s election=nodes monitor-user=m monitor-password=p copies=1 durability=replicated",
        "nodes=%1$s may-lead=false durability=fenced read-from=replica zone=a zones=%1$s=a",
        "nodes=%1$s sentinel-port.listen=%1$s sentinel-port.peers=%1$s listener.require-pass=p",
        "nodes=%1$s static-nodes=true tls=true tls-verify=ca trust-store=/missing key-store=/missing key-file=/missing",
        "nodes=%1$s monitors=%1$s listen=auto quorum=1 down-after=5s state-directory=/missing voter-tls.trust-store=/missing",
        "sentinels=%1$s sentinel-user=s sentinel-password=p sentinel-tls=true master-name=orders",
        "enabled=true spring.data.redis.sentinel.nodes=%1$s spring.data.redis.sentinel.master=orders",
        "nodes=%1$s spring.data.redis.url=rediss://app:secret@%1$s"
      })
  void noPropertyLeadsToTheConfiguredGroup(String properties) {
    try (Jedis observer = new Jedis(RedisServers.LOOPBACK, configured.port())) {
      Supplier<List<String>> connections =
          () ->
              observer
                  .info("stats")
                  .lines()
                  .filter(line -> line.startsWith("total_connections"))
                  .toList();
      List<String> before = connections.get();
      String[] all =
          properties
              .formatted(configured)
              .replaceAll("(^| )(?!spring)", "$1jedis-failover.")
              .split(" ");

      assertWritesTo(
          container, BOOT.withPropertyValues(all).with(new Details(container)::asService));

      assertThat(connections.get()).isNotEmpty().isEqualTo(before);
      assertThat(warnings.with("replaces the configured")).hasSize(1);
      assertThat(warnings.with(IGNORED)).isEmpty();
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void anOwnClientThatKeepsItsAddressesIsNamed(boolean hasProperties) {
    assertWritesTo(
        configured,
        (hasProperties ? application : BOOT)
            .with(new Details(container)::asService)
            .withBean("own", RedisFailoverClient.class, () -> ownClient().failoverClient())
            .withBean(FailoverConnectionFactory.class));
    assertThat(warnings.with(IGNORED)).singleElement().asString().contains("'own'", "its builder");
  }

  @Test
  void ownClientsOfOtherTypesAreNamedWhenTheyAreCreated() {
    BOOT.with(new Details(container)::asService)
        .withInitializer(
            context ->
                context.addBeanFactoryPostProcessor(
                    new LazyInitializationBeanFactoryPostProcessor()))
        .withBean("pair", RedisFailover.class, this::ownClient)
        .withBean(
            "jedis", RedisClient.class, () -> ownClient().failoverClient().as(RedisClient.class))
        .run(context -> List.of("pair", "jedis").forEach(context::getBean));
    assertThat(warnings.with(IGNORED))
        .satisfiesExactly(
            line -> assertThat(line).contains("'pair'"),
            line -> assertThat(line).contains("'jedis'"));
  }

  @Test
  void onlyTheClientOfASecondGroupIsNamed() {
    application
        .with(new Details(container)::asService)
        .withBean(
            "second",
            RedisFailoverClient.class,
            () -> ownClient().failoverClient(),
            definition -> definition.setAutowireCandidate(false))
        .run(context -> assertThat(context).hasBean("redisFailoverClient"));
    assertThat(warnings.with(IGNORED)).singleElement().asString().contains("'second'");
  }

  private RedisFailover ownClient() {
    return RedisFailover.builder().nodes(configured.address()).build();
  }

  @Test
  void theNodesOfACustomizerAreReplaced() {
    assertWritesTo(
        container,
        application
            .with(new Details(container)::asService)
            .withBean(
                JedisFailoverBuilderCustomizer.class,
                () -> builder -> builder.nodes(configured.address())));
  }

  @Test
  void theSentinelsOfACustomizerStopTheStart() {
    application
        .with(new Details(container)::asService)
        .withBean(
            JedisFailoverBuilderCustomizer.class,
            () -> builder -> builder.sentinels(configured.address()))
        .run(
            context ->
                assertThat(context)
                    .getFailure()
                    .hasStackTraceContaining("replaces the configured"));
  }

  @Test
  void aStoppedContainerDoesNotFallBackToTheGroup() {
    container.kill();
    application
        .with(new Details(container)::asService)
        .withPropertyValues("jedis-failover.start-timeout=100ms")
        .run(
            context ->
                assertThat(context)
                    .getFailure()
                    .hasStackTraceContaining("replaces the configured"));
  }

  @ParameterizedTest
  @CsvSource({"secret, other", ", secret"})
  void theConfiguredPasswordIsOnlyAFallback(String ofService, String ofGroup) {
    try (RedisServers secured = RedisServers.open(Access.password("secret"))) {
      RedisNode node = secured.start();
      assertWritesTo(
          node,
          application
              .withPropertyValues("jedis-failover.password=" + ofGroup)
              .with(new Details(node, ofService, null)::asService));
    }
  }

  @Test
  void tlsComesFromTheServiceOrElseFromTheProperties(@TempDir Path directory) {
    assumeTrue(TlsAccess.missing().isEmpty(), TlsAccess.missing());
    TlsAccess tls = TlsAccess.create(directory, "dns:localhost,ip:127.0.0.1");
    SslBundle bundle =
        SslBundle.of(
            new PemSslStoreBundle(
                null, PemSslStoreDetails.forCertificate("file:" + tls.certificate())));
    try (RedisServers secured = RedisServers.open(tls)) {
      RedisNode node = secured.start();
      assertWritesTo(
          node,
          application
              .withPropertyValues("jedis-failover.tls=false")
              .with(new Details(node, null, bundle)::asService));
      assertWritesTo(
          node,
          application
              .withPropertyValues(
                  "jedis-failover.tls=true", "jedis-failover.trust-store=" + tls.certificate())
              .with(new Details(node)::asService));
    }
  }

  @Test
  void aConfiguredNodeKeepsThePropertiesUnderAnyName() {
    assertWritesTo(configured, application.with(new Details(configured)::asService));
    assertWritesTo(
        container,
        application
            .withPropertyValues("jedis-failover.address-map=" + configured + "=" + container)
            .with(new Details(container)::asService));
    assertThat(warnings.with("service connection")).isEmpty();
  }

  @Test
  void aServerThatReplicatesKeepsTheProperties() {
    try (RedisServers secured = RedisServers.open(Access.password("secret"))) {
      RedisNode own = secured.start();
      for (RedisNode node : secured.group(1).nodes()) {
        assertWritesTo(
            own,
            application
                .withPropertyValues("jedis-failover.nodes=" + own, "jedis-failover.password=secret")
                .with(new Details(node)::asService));
        assertThat(warnings.with(IGNORED + " localhost:" + node.port())).hasSize(1);
      }
    }
  }

  @Test
  void theLibrarysDetailsWin() {
    assertWritesTo(
        configured,
        BOOT.with(new Details(container)::asService)
            .withBean(
                JedisFailoverConnectionDetails.class, () -> () -> List.of(configured.address())));
    assertThat(warnings.with(IGNORED)).singleElement().asString().contains("service connection");
  }

  @Test
  void theApplicationsDetailsSupplyNoAddress() {
    assertWritesTo(configured, application.withBean(Details.class, () -> new Details(container)));
    assertThat(warnings.with(IGNORED)).singleElement().asString().contains("application's");
  }

  @Test
  void bootsAddressIsReportedOnlyIfItIsSetAndOutsideTheGroup() {
    assertWritesTo(configured, application);
    assertWritesTo(
        configured, application.withPropertyValues("spring.data.redis.port=" + configured.port()));
    assertWritesTo(
        configured, application.withPropertyValues("spring.data.redis.url=redis://" + container));
    assertThat(warnings.with(IGNORED))
        .singleElement()
        .asString()
        .contains(container + " of the spring.data.redis", "use @ServiceConnection")
        .doesNotContain("jedis-failover.nodes");
  }

  @Test
  void bootsAddressIsReportedWithoutAPassword() {
    assertWritesTo(
        configured, application.withPropertyValues("spring.data.redis.host=:secret@127.0.0.1"));
    assertThat(warnings.with(IGNORED)).singleElement().asString().doesNotContain("secret");
  }

  @Test
  void aServiceConnectionAloneDoesNotActivateTheLibrary() {
    BOOT.with(new Details(container)::asService)
        .run(context -> assertThat(context).doesNotHaveBean(RedisFailoverClient.class));
  }

  private static void assertWritesTo(RedisNode node, ApplicationContextRunner runner) {
    runner.run(
        context -> {
          assertThat(context).hasSingleBean(RedisFailoverClient.class);
          StringRedisTemplate redis = context.getBean(StringRedisTemplate.class);
          redis.opsForValue().set("key", "value");
          assertThat(redis.opsForValue().get("key")).isEqualTo("value");
          assertThat(node.command("DEL", "key")).isEqualTo(1L);
        });
  }
}
