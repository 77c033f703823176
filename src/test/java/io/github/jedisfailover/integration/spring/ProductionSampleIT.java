package io.github.jedisfailover.integration.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import io.github.jedisfailover.RedisFailover;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.internal.program.cli.Printed;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.LogLines;
import io.github.jedisfailover.testsupport.NeedsRedis7;
import io.github.jedisfailover.testsupport.ProductionAccess;
import io.github.jedisfailover.testsupport.TlsSecret;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.data.redis.autoconfigure.DataRedisAutoConfiguration;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundleRegistry;
import org.springframework.boot.ssl.pem.PemSslStoreBundle;
import org.springframework.boot.ssl.pem.PemSslStoreDetails;
import org.springframework.boot.test.context.ConfigDataApplicationContextInitializer;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.cache.Cache;
import org.springframework.context.ApplicationContext;
import org.springframework.data.redis.cache.RedisCacheManager;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.data.redis.listener.ChannelTopic;
import org.springframework.data.redis.listener.PatternTopic;
import org.springframework.data.redis.listener.RedisMessageListenerContainer;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;

/** The files of {@code samples/production} with Spring Boot, host names and the command line. */
@NeedsRedis7("ACL rules for subcommands")
@Tag("spring")
class ProductionSampleIT {
  @TempDir Path directory;
  private ProductionAccess access;
  private RedisServers servers;
  private RedisGroup group;

  @BeforeEach
  void start() throws IOException {
    access = ProductionAccess.create(directory);
    servers = RedisServers.open(access);
    group = servers.group(2);
  }

  @AfterEach
  void stop() {
    if (servers != null) {
      servers.close();
    }
  }

  private String names() {
    return group.nodes().stream()
        .map(node -> "localhost:" + node.port())
        .collect(Collectors.joining(","));
  }

  private String file(String name) {
    return access.secret().file(name).toString();
  }

  private static ApplicationContextRunner boot() {
    return new ApplicationContextRunner()
        .withConfiguration(
            AutoConfigurations.of(
                SslAutoConfiguration.class,
                JedisFailoverAutoConfiguration.class,
                DataRedisAutoConfiguration.class))
        .withInitializer(new ConfigDataApplicationContextInitializer())
        .withPropertyValues(
            "spring.config.location=file:samples/spring-boot/src/main/resources/",
            "jedis-failover.start-timeout=60s",
            "jedis-failover.call-timeout=60s");
  }

  private ApplicationContextRunner withFiles() {
    return boot()
        .withPropertyValues(
            "spring.profiles.active=production",
            "REDIS_NODES=" + names(),
            "REDIS_PASSWORD=app-secret",
            "REDIS_MONITOR_PASSWORD=monitor-secret",
            "REDIS_TLS=" + access.secret().directory());
  }

  private Printed operator(String command) {
    return Printed.here(
        Map.of("JEDIS_FAILOVER_PASSWORD", "operator-secret"),
        command,
        "--nodes=" + names(),
        "--user=operator",
        "--tls",
        "--trust-store=" + file("ca.crt"),
        "--key-store=" + file("tls.crt"),
        "--key-file=" + file("tls.key"));
  }

  private static RedisFailoverClient healthyClient(ApplicationContext context) {
    RedisFailoverClient client = context.getBean(RedisFailover.class).failoverClient();
    await().untilAsserted(() -> assertThat(client.health().reasons()).isEmpty());
    return client;
  }

  private void nothingWasDenied() {
    group.nodes().forEach(node -> assertThat((List<?>) node.command("ACL", "LOG")).isEmpty());
  }

  @Test
  void eachUserCanDoItsJob() {
    withFiles()
        .withPropertyValues(
            "jedis-failover.copies=1",
            "jedis-failover.copy-timeout=30s",
            "jedis-failover.cache.enabled=true")
        .run(
            context -> {
              RedisFailoverClient client = healthyClient(context);
              useClient(client);
              useSpring(context);
              await()
                  .untilAsserted(
                      () ->
                          assertThat(operator("doctor").out())
                              .contains("3 nodes", "1 danger", "DANGER members-on-one-host")
                              .doesNotContain(
                                  "settings-unseen", "election-unseen", "failover-limited"));
              await()
                  .untilAsserted(
                      () ->
                          assertThat(operator("status").ends(0).out())
                              .doesNotContain("unreachable:"));
              assertThat(operator("settle").out()).contains("Nothing was changed");
              assertThat(operator("switchover").ends(0).out())
                  .doesNotContain("not measured", "does not replicate");
              useClient(client);
              nothingWasDenied();
            });
  }

  private static void useClient(RedisFailoverClient client) {
    client.durable().hset("hash", "field", "value");
    assertThat(client.durable().del("missing")).isZero();
    assertThat(client.hget("hash", "field")).isEqualTo("value");
    assertThat(client.hgetAll("hash")).hasSize(1);
    assertThat(client.evalsha(client.scriptLoad("return 1"))).isEqualTo(1L);
    client.transact(t -> t.del("hash"));
  }

  private static void useSpring(ApplicationContext context) {
    Cache cache =
        RedisCacheManager.create(context.getBean(RedisConnectionFactory.class)).getCache("prices");
    cache.put("apple", "1");
    assertThat(cache.get("apple")).isNotNull();
    cache.clear();
    assertThat(cache.get("apple")).isNull();

    RedisMessageListenerContainer listeners = context.getBean(RedisMessageListenerContainer.class);
    Set<String> received = ConcurrentHashMap.newKeySet();
    listeners.addMessageListener(
        (message, pattern) -> received.add(new String(message.getBody(), StandardCharsets.UTF_8)),
        List.of(new ChannelTopic("app:news"), new PatternTopic("__keyevent@*__:expired")));
    StringRedisTemplate redis = context.getBean(StringRedisTemplate.class);
    await()
        .untilAsserted(
            () -> {
              redis.convertAndSend("app:news", "news");
              redis.opsForValue().set("expiring", "1", Duration.ofMillis(1));
              assertThat(received).contains("news", "expiring");
            });
  }

  @Test
  void theApplicationMaySubscribeToTheEventsOfIndexedSessions() {
    for (String command :
        List.of(
            "PSUBSCRIBE spring:session:event:0:created:*",
            "PUBLISH spring:session:event:0:created:id x",
            "SUBSCRIBE __keyevent@0__:del __keyevent@0__:expired")) {
      assertThat(group.master().command("ACL", ("DRYRUN app " + command).split(" ")))
          .isEqualTo("OK");
    }
  }

  @Test
  void usersCannotExceedTheirRoles() {
    RedisNode master = group.master();
    for (String denied :
        List.of(
            "app PUBLISH __sentinel__:hello x",
            "app PUBLISH __jedis_failover__:leader x",
            "app SUBSCRIBE __sentinel__:hello",
            "app PSUBSCRIBE *",
            "app CONFIG GET masterauth",
            "app FLUSHALL",
            "app CLIENT PAUSE 1",
            "app REPLICAOF NO ONE",
            "monitor GET key")) {
      assertThat(master.command("ACL", ("DRYRUN " + denied).split(" ")))
          .asString()
          .contains("no permissions");
    }
    assertThatThrownBy(
            () -> {
              try (Jedis anonymous =
                  new Jedis(
                      new HostAndPort("localhost", master.port()),
                      TlsSecret.config(access.secret().stores()))) {
                anonymous.get("key");
              }
            })
        .hasMessageContaining("NOAUTH");
  }

  @Test
  void aRestartKeepsTransactionsAlthoughTheDefaultUserIsDisabled() {
    RedisNode master = group.master();
    await()
        .ignoreExceptions()
        .untilAsserted(
            () ->
                master.command("EVAL", "redis.call('SET', 'a', 1) redis.call('SET', 'b', 1)", "0"));
    master.restart();
    assertThat(master.command("EXISTS", "a", "b")).isEqualTo(2L);
  }

  @Test
  void renewedFilesAreUsedInTheNextFailover() {
    withFiles()
        .run(
            context -> {
              RedisFailoverClient client = healthyClient(context);
              access.renew(group.nodes());
              survivesACrash(client);
            });
  }

  @Test
  void aReloadedBundleIsUsedInTheNextFailover() {
    group.nodes().forEach(node -> node.command("CONFIG", "SET", "tls-session-caching", "no"));
    String bundle = "spring.ssl.bundle.pem.redis.";
    boot()
        .withPropertyValues(
            "REDIS_NODES=" + names(),
            "jedis-failover.user=app",
            "jedis-failover.password=app-secret",
            "jedis-failover.monitor-user=monitor",
            "jedis-failover.monitor-password=monitor-secret",
            "spring.data.redis.ssl.bundle=redis",
            "spring.ssl.bundle.watch.file.quiet-period=100ms",
            bundle + "reload-on-update=true",
            bundle + "truststore.certificate=file:" + file("ca.crt"),
            bundle + "keystore.certificate=file:" + file("tls.crt"),
            bundle + "keystore.private-key=file:" + file("tls.key"))
        .run(
            context -> {
              RedisFailoverClient client = healthyClient(context);
              try (LogLines log = LogLines.from(Level.INFO)) {
                access.renew(group.nodes());
                await().until(() -> !log.with("Reloaded SSL bundle 'redis'").isEmpty());
                context
                    .getBean(SslBundleRegistry.class)
                    .updateBundle(
                        "redis",
                        SslBundle.of(
                            new PemSslStoreBundle(
                                null,
                                PemSslStoreDetails.forCertificate("file:" + file("tls.key")))));
                assertThat(log.with("SSL bundle 'redis' cannot be loaded")).hasSize(1);
              }
              survivesACrash(client);
            });
  }

  private void survivesACrash(RedisFailoverClient client) {
    RedisNode old = group.master();
    group.nodes().forEach(node -> node.command("CLIENT", "KILL", "USER", "app"));
    old.kill();
    RedisNode next = group.awaitMasterOtherThan(old);
    assertThat(client.set("key", "value")).isEqualTo("OK");
    old.start();
    await("the monitor reaches the restarted server on a new connection")
        .ignoreExceptions()
        .until(() -> "value".equals(old.command("GET", "key")));
    assertThat(group.master()).isSameAs(next);
    nothingWasDenied();
  }
}
