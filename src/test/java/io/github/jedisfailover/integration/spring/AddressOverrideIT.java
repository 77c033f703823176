package io.github.jedisfailover.integration.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.springframework.util.StringUtils.collectionToCommaDelimitedString;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.RealSentinels;
import io.github.jedisfailover.testsupport.SlowLink;
import io.github.jedisfailover.testsupport.Waits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.container.ContainerImageMetadata;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.test.context.ContextConfiguration;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.test.context.TestContext;
import org.springframework.test.context.TestContextManager;

/** Starts applications whose command line names a server, as a test does with its container. */
@Tag("spring")
class AddressOverrideIT {
  private final RedisServers servers = RedisServers.open();
  private final RedisGroup group = servers.group(1);
  private final RedisNode master = group.master();
  private final RedisNode other = servers.start();
  private final String nodes = "jedis-failover.nodes=" + master;
  private final String override = "--spring.data.redis.port=" + other.port();

  @Configuration(proxyBeanMethods = false)
  @EnableAutoConfiguration
  static class Application {}

  /** The annotations of an application's test. The servers differ for each run. */
  @SpringBootTest(classes = Application.class, properties = "spring.data.redis.host=127.0.0.1")
  @ContextConfiguration(initializers = ContainerSetup.class)
  static class ContainerSetup implements ApplicationContextInitializer<GenericApplicationContext> {
    private static volatile String nodes = "";
    private static volatile int port;

    @Override
    public void initialize(GenericApplicationContext context) {
      context
          .getEnvironment()
          .getPropertySources()
          .addLast(new MapPropertySource("file", Map.of("jedis-failover.nodes", nodes)));
    }

    @DynamicPropertySource
    static void container(DynamicPropertyRegistry properties) {
      properties.add("spring.data.redis.port", () -> port);
    }
  }

  @AfterEach
  void close() {
    servers.close();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "spring.main.lazy-initialization=false",
        "spring.main.lazy-initialization=true",
        "jedis-failover.reactive=true",
        "jedis-failover.start-timeout=0"
      })
  void theStartFailsBeforeABeanCanWrite(String property) {
    assertRejected(
        with(application(nodes, property), AddressOverrideIT::addWriter),
        "spring.data.redis.port from 'commandLineArgs'",
        "jedis-failover.nodes from 'defaultProperties'");
    await().until(() -> "1".equals(master.info("clients").get("connected_clients")));
  }

  @Test
  void aProfileOverridesTheApplicationsFile(@TempDir Path directory) throws IOException {
    Files.writeString(directory.resolve("application.properties"), nodes);
    Files.writeString(
        directory.resolve("application-test.properties"), "spring.data.redis.url=redis://" + other);
    SpringApplicationBuilder application =
        application("spring.config.location=" + directory.toUri()).profiles("test");
    assertThatThrownBy(() -> application.run().close())
        .rootCause()
        .hasMessageContainingAll("application-test.properties", "application.properties");
  }

  @Test
  void theAnnotationsOfATestOverrideTheApplicationsFile() {
    ContainerSetup.nodes = master.toString();
    ContainerSetup.port = other.port();
    TestContext test = new TestContextManager(ContainerSetup.class).getTestContext();
    assertThatThrownBy(test::getApplicationContext)
        .rootCause()
        .hasMessageContainingAll(
            "host from 'Inlined Test Properties'", "port from 'Dynamic Test Properties'", "'file'");
  }

  @Test
  void aFailedLoginAtTheGroupNamesTheOverride() {
    SpringApplicationBuilder application = application(nodes, "jedis-failover.start-timeout=200ms");
    assertThatThrownBy(
            () -> application.run("--spring.data.redis.url=redis://app:secret@" + other).close())
        .hasMessageContainingAll("spring.data.redis.url from", "also failed to start")
        .hasMessageNotContaining("secret");
  }

  @Test
  void aLeftoverInTheSameSourceIsIgnored() {
    assertWritesTo(master, application(), "--" + nodes, override);
  }

  @Test
  void everyAddressOfAMemberIsAccepted() {
    RedisNode unlisted = group.replicas().get(0);
    try (SlowLink proxy = SlowLink.to(master, Duration.ZERO)) {
      for (int port : List.of(master.port(), unlisted.port(), proxy.address().port())) {
        assertWritesTo(master, application(nodes), "--spring.data.redis.port=" + port);
      }
    }
  }

  @Test
  void aListedMemberThatIsDownIsAccepted() {
    RedisNode replica = group.replicas().get(0);
    replica.kill();
    assertWritesTo(
        master,
        application(
            nodes + "," + replica,
            "jedis-failover.static-nodes=true",
            "jedis-failover.durability=async"),
        "--spring.data.redis.port=" + replica.port());
  }

  @Test
  void anOutageOfTheGroupStopsTheStartOnlyIfBootsAddressResponds() {
    group.replicas().get(0).kill();
    master.kill();
    assertThatThrownBy(() -> withoutStartTimeout().run(override).close())
        .hasMessageContaining("not a known member");
    other.kill(); // It stands for a Service without endpoints.
    withoutStartTimeout().run(override).close();
  }

  @Test
  void anOutageOfBootsAddressAloneStopsTheStart() {
    other.kill();
    assertRejected(withoutStartTimeout(), "not a known member");
  }

  private SpringApplicationBuilder withoutStartTimeout() {
    return application(nodes, "jedis-failover.start-timeout=0", "jedis-failover.call-timeout=1s");
  }

  @Test
  void sentinelsDecideWhoIsAMember() {
    try (RealSentinels sentinels = RealSentinels.start(servers, group, "", Waits.NEVER_EXPIRES)) {
      String property =
          "jedis-failover.sentinels=" + collectionToCommaDelimitedString(sentinels.addresses());
      assertWritesTo(master, application(property), "--spring.data.redis.port=" + master.port());
      assertRejected(application(property), "jedis-failover.sentinels from");
      assertThatThrownBy(
              () -> application(property).run(override, "--jedis-failover.nodes=" + other).close())
          .hasMessageContaining("jedis-failover.sentinels from");
      String uri = property.replace("sentinels=", "uri=redis-sentinel://");
      assertThatThrownBy(
              () -> application(uri).run(override, "--jedis-failover.nodes=" + other).close())
          .hasMessageContaining("jedis-failover.uri from");
    }
  }

  @Test
  void addressesInCodeAreOverriddenToo() {
    assertRejected(
        with(
            application(),
            beans -> beans.registerBean(JedisFailoverConnectionDetails.class, this::details)),
        "the application's code");
    assertRejected(
        with(
            application(),
            beans -> {
              addWriter(beans);
              beans.registerBean(RedisFailoverClient.class, this::ownClient);
              beans.registerBean(FailoverConnectionFactory.class);
            }),
        "the application's code");
  }

  @Test
  void aServiceConnectionIsExempt() {
    assertWritesTo(
        master,
        with(
            application(),
            beans ->
                beans.registerBean(
                    JedisFailoverConnectionDetails.class,
                    this::details,
                    new ContainerImageMetadata("redis")::addTo)),
        override);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void theAddressOfAnOwnFactoryIsExempt(boolean needsClient) {
    assertWritesTo(other, withOwnFactory(other, needsClient), override);
    assertRejected(withOwnFactory(master, needsClient), "commandLineArgs");
  }

  private SpringApplicationBuilder withOwnFactory(RedisNode node, boolean needsClient) {
    return with(
        application(nodes),
        beans -> {
          beans.registerBean(
              "first", Object.class, () -> "" + beans.getBean("redisFailoverClient"));
          beans.registerBean(
              LettuceConnectionFactory.class,
              () -> {
                if (needsClient) {
                  beans.getBean(RedisFailoverClient.class);
                }
                return new LettuceConnectionFactory(RedisServers.LOOPBACK, node.port());
              });
        });
  }

  private JedisFailoverConnectionDetails details() {
    return () -> List.of(group.addresses());
  }

  private RedisFailoverClient ownClient() {
    return RedisFailoverClient.builder().nodes(master.address()).build();
  }

  private static void addWriter(GenericApplicationContext beans) {
    beans.registerBean(
        "writer", String.class, () -> beans.getBean(RedisFailoverClient.class).set("key", "value"));
  }

  private static SpringApplicationBuilder application(String... properties) {
    return new SpringApplicationBuilder(Application.class)
        .web(WebApplicationType.NONE)
        .registerShutdownHook(false)
        .properties("spring.main.banner-mode=off", "spring.data.redis.repositories.enabled=false")
        .properties(properties);
  }

  private static SpringApplicationBuilder with(
      SpringApplicationBuilder application, Consumer<GenericApplicationContext> beans) {
    ApplicationContextInitializer<GenericApplicationContext> initializer = beans::accept;
    return application.initializers(initializer);
  }

  private void assertRejected(SpringApplicationBuilder application, String... parts) {
    assertThatThrownBy(() -> application.run(override).close())
        .rootCause()
        .hasMessageContainingAll(parts);
    assertThat(master.command("EXISTS", "key")).isEqualTo(0L);
  }

  private static void assertWritesTo(
      RedisNode node, SpringApplicationBuilder application, String... arguments) {
    try (ConfigurableApplicationContext context = application.run(arguments)) {
      context.getBean(StringRedisTemplate.class).opsForValue().set("key", "value");
    }
    assertThat(node.command("DEL", "key")).isEqualTo(1L);
  }
}
