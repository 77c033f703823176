package io.github.jedisfailover.integration.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import ch.qos.logback.classic.Level;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.Callers;
import io.github.jedisfailover.config.ReadFrom;
import io.github.jedisfailover.integration.spring.internal.InterfaceProxy;
import io.github.jedisfailover.testing.Access;
import io.github.jedisfailover.testing.Readiness;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.LogLines;
import io.github.jedisfailover.testsupport.Markers;
import io.github.jedisfailover.testsupport.TlsAccess;
import io.github.jedisfailover.testsupport.Waits;
import io.github.jedisfailover.topology.NodeAddress;
import java.lang.reflect.InvocationHandler;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.container.ContainerImageMetadata;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.context.annotation.Bean;
import org.springframework.data.redis.cache.RedisCacheManager;
import org.springframework.data.redis.connection.jedis.JedisConnectionFactory;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.util.StringUtils;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.UnifiedJedis;

/** Runs the manual's recipes for an existing application. */
@Tag("spring")
class SpringRecipesIT {
  private static final String LIKE_LETTUCE =
      """
      jedis-failover:
        compatibility: lettuce
      """;

  private final RedisServers servers = RedisServers.open();
  private final RedisGroup group = servers.group(2);

  @EnableAutoConfiguration
  static class Application {}

  @SuppressWarnings("deprecation") // Spring Data has only Jedis' older form of the TLS settings.
  static class Recipes {
    @Bean
    RedisCacheManager cacheManager(RedisFailoverClient client) {
      return RedisCacheManager.create(
          new FailoverConnectionFactory(client.reading(ReadFrom.MASTER_PREFERRED)));
    }

    @Bean(defaultCandidate = false)
    RedisFailoverClient reportsClient(RedisFailoverClient main) {
      var factory = new FailoverConnectionFactory(main);
      var login = factory.getStandaloneConfiguration();
      var tls = factory.getClientConfiguration();
      return RedisFailoverClient.builder()
          .nodes(main.settings().nodes().toArray(NodeAddress[]::new))
          .masterName(main.health().masterName())
          .mayLead(false)
          .clientName("reports")
          .clientConfig(
              DefaultJedisClientConfig.builder()
                  .database(1)
                  .user(login.getUsername())
                  .password(login.getPassword().map(String::new).orElse(null))
                  .ssl(tls.isUseSsl())
                  .sslSocketFactory(tls.getSslSocketFactory().orElse(null))
                  .sslParameters(tls.getSslParameters().orElse(null))
                  .build())
          .build();
    }

    @Bean(defaultCandidate = false)
    StringRedisTemplate reports(@Qualifier("reportsClient") RedisFailoverClient client) {
      return new StringRedisTemplate(new FailoverConnectionFactory(client));
    }

    @Bean
    Service service(
        RedisFailoverClient client,
        StringRedisTemplate usual,
        @Qualifier("reports") StringRedisTemplate reports) {
      return new Service(client, ClientType.JEDIS_OWN.of(client), usual, reports);
    }
  }

  record Service(
      RedisFailoverClient client,
      UnifiedJedis store,
      StringRedisTemplate usual,
      StringRedisTemplate reports) {}

  @AfterEach
  void stop() {
    servers.close();
  }

  private SpringApplicationBuilder application() {
    return new SpringApplicationBuilder(Application.class)
        .web(WebApplicationType.NONE)
        .registerShutdownHook(false)
        .properties(
            "spring.main.banner-mode=off",
            "jedis-failover.start-timeout=60s",
            "jedis-failover.nodes=" + StringUtils.arrayToCommaDelimitedString(group.addresses()));
  }

  @Test
  void anOwnCacheManagerASecondDatabaseAndAPassedClientSurviveACrash() {
    try (var context =
        application()
            .sources(Recipes.class)
            .run("--jedis-failover.call-timeout=60s", "--jedis-failover.socket-timeout=60s")) {
      Service service = context.getBean(Service.class);
      var second = context.getBean("reportsClient", RedisFailoverClient.class);
      second.settings().callTimeout(Waits.DEFAULT).socketTimeout(Waits.DEFAULT);
      Cache cache = context.getBean(CacheManager.class).getCache("prices");
      cache.put("before", "1");
      service.reports().opsForValue().set("before", "1");
      Readiness.await(group, service.client(), second);
      group.awaitReplicated();
      RedisNode crashed = group.master();
      crashed.kill();
      RedisNode promoted = group.awaitMasterOtherThan(crashed);

      cache.put("after", "2");
      service.reports().opsForValue().set("after", "2");
      service.usual().opsForValue().set("usual", "2");
      service.store().set("document", "2");
      assertThat(cache.get("before", String.class)).isEqualTo("1");
      assertThat(promoted.command("EXISTS", "prices::after", "usual", "document")).isEqualTo(3L);
      try (Jedis server = new Jedis(promoted.address().host(), promoted.port())) {
        server.select(1);
        assertThat(server.keys("*"))
            .filteredOn(key -> !key.startsWith("jedis-failover-sent-"))
            .containsExactlyInAnyOrder("before", "after");
      }
    }
  }

  @Test
  void theSecondDatabaseUsesTheMainClientsCredentials() {
    try (RedisServers secured = RedisServers.open(Access.password("secret"))) {
      usesTheSecondDatabase(
          secured.group(2), "jedis-failover.password=secret", "jedis-failover.master-name=orders");
    }
  }

  @Test
  void theSecondDatabaseUsesTheMainClientsTls(@TempDir Path directory) {
    assumeTrue(TlsAccess.missing().isEmpty(), TlsAccess.missing());
    TlsAccess tls = TlsAccess.create(directory, "dns:localhost,ip:127.0.0.1");
    try (RedisServers secured = RedisServers.open(tls)) {
      usesTheSecondDatabase(
          secured.group(2),
          "jedis-failover.tls=true",
          "jedis-failover.trust-store=" + tls.certificate());
    }
  }

  /** Runs the same application with the group, and with an unsecured service connection. */
  private void usesTheSecondDatabase(RedisGroup secured, String... properties) {
    ApplicationContextRunner runner =
        new ApplicationContextRunner()
            .withUserConfiguration(Recipes.class, Application.class)
            .withPropertyValues(properties)
            .withPropertyValues(
                "jedis-failover.start-timeout=60s",
                "jedis-failover.nodes="
                    + StringUtils.arrayToCommaDelimitedString(secured.addresses()));
    RedisNode container = servers.start();
    for (var each : List.of(runner, withService(runner, container.address()))) {
      each.run(context -> context.getBean(Service.class).reports().opsForValue().set("key", "1"));
    }
    assertThat(Markers.otherDatabases(secured.master())).containsOnlyKeys("db1");
    assertThat(Markers.otherDatabases(container)).containsOnlyKeys("db1");
  }

  /** The type of the connection details differs between Boot 3 and Boot 4. */
  private static ApplicationContextRunner withService(
      ApplicationContextRunner runner, NodeAddress address) {
    Class<?> type =
        Reflective.type(SpringDataDetails.BOOT_4)
            .or(() -> Reflective.type(SpringDataDetails.BOOT_3))
            .orElseThrow();
    return withService(
        runner,
        type,
        (self, method, arguments) ->
            "getStandalone".equals(method.getName())
                ? method
                    .getReturnType()
                    .getMethod("of", String.class, int.class)
                    .invoke(null, address.host(), address.port())
                : null);
  }

  private static <T> ApplicationContextRunner withService(
      ApplicationContextRunner runner, Class<T> type, InvocationHandler details) {
    return runner.withBean(
        "service-connection",
        type,
        () -> InterfaceProxy.of(type, details),
        new ContainerImageMetadata("redis")::addTo);
  }

  @Test
  void readingThePasswordWarnsOnceAndTheStartupDoesNotReadIt() {
    try (var context = application().run();
        LogLines log = LogLines.from(Level.WARN)) {
      var factory = context.getBean(JedisConnectionFactory.class);
      factory.getPassword(); // It would not warn if the startup had called it.
      factory.getPassword();
      assertThat(log.with("#passing-the-client"))
          .singleElement()
          .asString()
          .startsWith(getClass().getName());
    }
  }

  @Test
  void theSettingsForLettucesBehaviourCoverLagAndAStall(@TempDir Path directory) throws Exception {
    Path file = Files.writeString(directory.resolve("application.yml"), LIKE_LETTUCE);
    try (var context = application().run("--spring.config.location=" + file.toUri())) {
      assertThat(context.getBean(RedisFailoverClient.class).dump())
          .containsPattern("(?i)sharedConnections\\W+all");
      StringRedisTemplate template = context.getBean(StringRedisTemplate.class);
      seesTheTokensOfAnotherInstance(template);
      completesWritesAfterAStall(template);
    }
  }

  private void seesTheTokensOfAnotherInstance(StringRedisTemplate template) {
    RedisNode master = group.master();
    master.command("SET", "logged-out", "user");
    group.awaitReplicated();
    assertThat(template.hasKey("logged-out")).isTrue();
    List<RedisNode> replicas = group.replicas();
    replicas.forEach(
        node -> node.command("CLIENT", "PAUSE", "" + Waits.NEVER_EXPIRES.toMillis(), "WRITE"));
    master.command("RENAME", "logged-out", "logged-in");
    assertThat(template.opsForValue().multiGet(List.of("logged-out", "logged-in")))
        .containsExactly(null, "user");
    replicas.forEach(node -> node.command("CLIENT", "UNPAUSE"));
  }

  private void completesWritesAfterAStall(StringRedisTemplate template) throws Exception {
    template.opsForValue().set("n", "0");
    group.master().command("CLIENT", "PAUSE", "4000", "ALL");
    try (Callers callers = new Callers()) {
      for (Future<Long> write :
          Stream.generate(() -> callers.submit(() -> template.opsForValue().increment("n")))
              .limit(20)
              .toList()) {
        Waits.resultOf(write);
      }
    }
    assertThat(template.opsForValue().get("n")).isEqualTo("20");
  }
}
