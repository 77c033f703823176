package io.github.jedisfailover.integration.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import ch.qos.logback.classic.Level;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.LogLines;
import io.github.jedisfailover.testsupport.Markers;
import io.github.jedisfailover.testsupport.RealSentinel;
import io.github.jedisfailover.testsupport.TlsAccess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.data.redis.autoconfigure.DataRedisConnectionDetails;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.data.redis.core.StringRedisTemplate;

/** Migrates an application that is configured for Lettuce with a password-protected Sentinel. */
@Tag("spring")
class SentinelMigrationIT {
  private static final String ENABLED = "jedis-failover.enabled=true";
  private static final String BOOT = "spring.data.redis.sentinel.";
  private static RedisServers servers;
  private static RedisNode master;
  private static RealSentinel sentinel;

  @BeforeAll
  static void start() throws IOException {
    servers = RedisServers.open();
    master = servers.start();
    master.command("ACL", "SETUSER", "app", "on", ">data-secret", "~*", "+@all");
    sentinel = sentinel(master, "user watcher on >watcher-secret allchannels +@all");
    sentinel.command("ACL", "SETUSER", "default", ">default-secret");
  }

  private static RealSentinel sentinel(RedisNode node, String lines) throws IOException {
    int port = servers.ports().any(RedisServers.LOOPBACK);
    Path file = servers.scratch("sentinel-" + port).resolve("sentinel.conf");
    Files.write(
        file,
        List.of(
            "port " + port,
            "bind 127.0.0.1",
            "sentinel monitor legacy 127.0.0.1 " + node.port() + " 1",
            lines));
    return RealSentinel.startBy(servers.binary().path(), file, port);
  }

  @AfterAll
  static void stop() {
    sentinel.close();
    servers.close();
  }

  private static ApplicationContextRunner application(String... more) {
    return new ApplicationContextRunner()
        .withUserConfiguration(SpringBootTestIT.Application.class)
        .withPropertyValues(
            BOOT + "nodes[0]=" + sentinel.address(),
            BOOT + "master=legacy",
            BOOT + "password=default-secret",
            "spring.data.redis.username=app",
            "spring.data.redis.password=data-secret",
            "spring.data.redis.database=2")
        .withPropertyValues(more);
  }

  private static void writesTo(RedisNode node, ApplicationContextRunner application) {
    node.command("FLUSHALL");
    application.run(
        context -> {
          assertThat(context).hasSingleBean(FailoverConnectionFactory.class);
          context.getBean(StringRedisTemplate.class).opsForValue().set("k", "v");
          assertThat(Markers.otherDatabases(node)).containsOnlyKeys("db2");
        });
  }

  @Test
  void theDependencyAloneKeepsLettuceAndNamesTheProperty() {
    try (LogLines log = LogLines.from(Level.INFO)) {
      application()
          .run(context -> assertThat(context).hasSingleBean(LettuceConnectionFactory.class));
      assertThat(log.with("set jedis-failover.enabled to true")).hasSize(1);
    }
  }

  @Test
  void onePropertyAdoptsTheSentinels() {
    writesTo(master, application(ENABLED));
    writesTo(
        master,
        application(
            ENABLED,
            "jedis-failover.nodes=",
            BOOT + "username=watcher",
            BOOT + "password=watcher-secret"));
  }

  @Test
  void theLibrarysPropertiesTakePrecedence() {
    writesTo(
        master,
        application(
            ENABLED,
            BOOT + "master=wrong",
            BOOT + "password=wrong",
            "jedis-failover.master-name=legacy",
            "jedis-failover.sentinel-password=default-secret"));
  }

  @Test
  void anOwnAddressPreventsTheAdoption() {
    RedisNode other = servers.start();
    ApplicationContextRunner application =
        application(ENABLED, "spring.data.redis.username=", "spring.data.redis.password=");
    try (LogLines log = LogLines.from(Level.WARN)) {
      writesTo(
          other,
          application.withPropertyValues("jedis-failover.uri=redis+failover://" + other.address()));
      assertThat(log.with(ignored("nodes", "sentinels"))).hasSize(1);
    }
    writesTo(
        other,
        application.withBean(
            JedisFailoverConnectionDetails.class, () -> () -> List.of(other.address())));
  }

  /** A test with a container must not reach the Sentinels of production. */
  @Test
  void bootsConnectionDetailsPreventTheAdoption() {
    fails(
        application(ENABLED)
            .withBean(DataRedisConnectionDetails.class, () -> new DataRedisConnectionDetails() {}),
        "No Redis address is configured",
        "connection details bean");
  }

  @Test
  void startupErrorsNameTheIgnoredPropertyAndItsCounterpart() {
    ApplicationContextRunner started = application("jedis-failover.start-timeout=300ms");
    fails(started, "No Redis address is configured", ignored("nodes", "sentinels"));
    fails(
        started.withPropertyValues(
            "jedis-failover.nodes=" + master.address() + "," + servers.start().address()),
        "nodes must have at least three addresses",
        ignored("nodes", "sentinels"));
    ApplicationContextRunner own =
        started.withPropertyValues("jedis-failover.sentinels=" + sentinel.address());
    fails(own, ignored("password", "sentinel-password"), ignored("master", "master-name"));
    fails(
        own.withPropertyValues("jedis-failover.sentinel-password=default-secret"),
        ignored("master", "master-name"));
  }

  @Test
  void bootsTlsAppliesToTheSentinels(@TempDir Path directory) throws IOException {
    String missing = TlsAccess.missing();
    assumeTrue(missing.isEmpty(), missing);
    TlsAccess tls = TlsAccess.create(directory, "ip:127.0.0.1");
    int port = servers.ports().any(RedisServers.LOOPBACK);
    String lines =
        String.join(
            "\n",
            "tls-port " + port,
            "tls-cert-file " + tls.certificate(),
            "tls-key-file " + tls.key(),
            "tls-ca-cert-file " + tls.certificate(),
            "tls-auth-clients no",
            "tls-replication yes");
    try (RedisServers secured = RedisServers.open(tls)) {
      RedisNode node = secured.start();
      try (RealSentinel guarded = sentinel(node, lines)) {
        await().until(() -> "master".equals(guarded.master("legacy", "flags")));
        writesTo(
            node,
            application(
                ENABLED,
                BOOT + "nodes[0]=127.0.0.1:" + port,
                BOOT + "username=unused",
                BOOT + "password=",
                "spring.data.redis.username=",
                "spring.data.redis.password=",
                "spring.data.redis.ssl.bundle=redis",
                "spring.ssl.bundle.pem.redis.truststore.certificate=" + tls.certificate().toUri()));
      }
    }
  }

  private static String ignored(String property, String counterpart) {
    return BOOT + property + " is ignored. Its counterpart is jedis-failover." + counterpart + ".";
  }

  private static void fails(ApplicationContextRunner application, String... parts) {
    application.run(
        context ->
            assertThat(context)
                .getFailure()
                .hasMessageContainingAll(parts)
                .hasMessageNotContaining("-secret"));
  }
}
