package io.github.jedisfailover.integration.spring;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.LogLines;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.redisson.Redisson;
import org.redisson.api.RedissonClient;
import org.redisson.config.Config;
import org.redisson.config.ReadMode;
import org.springframework.boot.LazyInitializationBeanFactoryPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.data.redis.autoconfigure.DataRedisAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.data.redis.connection.RedisClusterConfiguration;
import org.springframework.data.redis.connection.RedisSentinelConfiguration;
import org.springframework.data.redis.connection.RedisSocketConfiguration;
import org.springframework.data.redis.connection.RedisStandaloneConfiguration;
import org.springframework.data.redis.connection.RedisStaticMasterReplicaConfiguration;
import org.springframework.data.redis.connection.jedis.JedisConnectionFactory;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.util.StringUtils;
import redis.clients.jedis.RedisClient;

/** Checks which other Redis clients the warning names. None of them opens a connection. */
class BypassWarningsIT {
  private static final String WARNING = "will not follow a failover";
  private static final String HOST = "localhost";

  private final RedisServers servers = RedisServers.open();
  private final RedisGroup group = servers.group(1);
  private final int port = group.master().port();
  private final LogLines warnings = LogLines.from(Level.WARN);
  private final ApplicationContextRunner application =
      new ApplicationContextRunner()
          .withConfiguration(AutoConfigurations.of(JedisFailoverAutoConfiguration.class))
          .withPropertyValues(
              "jedis-failover.nodes=" + StringUtils.collectionToCommaDelimitedString(group.nodes()),
              "jedis-failover.static-nodes=true");

  @AfterEach
  void close() {
    warnings.close();
    servers.close();
  }

  @Test
  void oneWarningNamesEveryBeanWithAFixedAddress() {
    Map<String, Object> beans =
        Map.of(
            "lettuce", new LettuceConnectionFactory(HOST, port),
            "default", new LettuceConnectionFactory(),
            "static",
                new LettuceConnectionFactory(new RedisStaticMasterReplicaConfiguration(HOST, port)),
            "jedis", new JedisConnectionFactory(new RedisStandaloneConfiguration(HOST, port)),
            "single",
                redisson(c -> c.useSingleServer().setAddress("redis://:secret@" + group.master())),
            "master",
                redisson(
                    c ->
                        c.useMasterSlaveServers()
                            .setReadMode(ReadMode.MASTER)
                            .setMasterAddress("redis://" + group.master())));

    start(application, beans);

    assertThat(warnings.with(WARNING))
        .singleElement()
        .asString()
        .contains(beans.keySet().stream().map(name -> "'" + name + "'").toList())
        .doesNotContain("secret");
  }

  @Test
  void clientsThatFindTheMasterOrUseOtherServersAreNotNamed() {
    RedisNode other = servers.start();
    start(application, Map.of());
    start(
        application,
        Map.of(
            "other", new LettuceConnectionFactory(HOST, other.port()),
            "static",
                new LettuceConnectionFactory(
                    new RedisStaticMasterReplicaConfiguration(HOST, other.port())),
            "sentinel",
                new LettuceConnectionFactory(
                    new RedisSentinelConfiguration("mymaster", Set.of(other.toString()))),
            "cluster",
                new LettuceConnectionFactory(
                    new RedisClusterConfiguration(List.of(other.toString()))),
            "socket",
                new LettuceConnectionFactory(
                    new RedisSocketConfiguration(servers.scratch("socket").toString())),
            "replicated",
                redisson(
                    c -> c.useReplicatedServers().addNodeAddress("redis://" + group.master()))));
    assertThat(warnings.with(WARNING)).isEmpty();
  }

  @Test
  void aSingleServerHasNoFailoverToBypass() {
    RedisNode single = servers.start();
    start(
        application.withPropertyValues("jedis-failover.nodes=" + single),
        Map.of("lettuce", new LettuceConnectionFactory(HOST, single.port())));
    assertThat(warnings.with(WARNING)).isEmpty();
  }

  @Test
  void aLazyBeanIsCheckedWhenTheApplicationCreatesIt() {
    application
        .withBean(
            "lazy", LettuceConnectionFactory.class, () -> new LettuceConnectionFactory(HOST, port))
        .withInitializer(
            context ->
                context.addBeanFactoryPostProcessor(
                    new LazyInitializationBeanFactoryPostProcessor()))
        .withBean(
            "unused",
            RedissonClient.class,
            () -> {
              throw new AssertionError("The lazy bean was created");
            })
        .withBean(
            "locks",
            RedissonClient.class,
            () -> redisson(c -> c.useSingleServer().setAddress("redis://" + group.master())))
        .run(
            context -> {
              assertThat(warnings.with("'locks'")).isEmpty();
              context.getBean("locks", RedissonClient.class).shutdown();
              context.getBean("lazy");

              assertThat(warnings.with("'locks'")).hasSize(1);
              assertThat(warnings.with("'lazy'")).hasSize(1);
              assertThat(context.getBeanFactory().containsSingleton("redisFailover")).isFalse();
            });
  }

  @Test
  void bootsFactoryIsNamedBesideAnOwnClientWithoutProperties() {
    ApplicationContextRunner boot =
        new ApplicationContextRunner()
            .withConfiguration(
                AutoConfigurations.of(
                    JedisFailoverAutoConfiguration.class,
                    UnusedSettingsAutoConfiguration.class,
                    DataRedisAutoConfiguration.class));
    ApplicationContextRunner own =
        boot.withBean(
            RedisFailoverClient.class,
            () ->
                RedisFailoverClient.builder()
                    .nodes(group.addresses())
                    .settings(Map.of("staticNodes", true))
                    .build());

    start(boot.withBean(RedisClient.class, () -> RedisClient.create(HOST, port)), Map.of());
    start(own.withPropertyValues("spring.data.redis.port=" + servers.start().port()), Map.of());
    start(own.withBean(FailoverConnectionFactory.class), Map.of());
    assertThat(warnings.with("spring-checklist")).isEmpty();

    start(own.withPropertyValues("spring.data.redis.port=" + port), Map.of());
    assertThat(warnings.with(WARNING))
        .singleElement()
        .asString()
        .contains("'redisConnectionFactory'", "FailoverConnectionFactory");
  }

  private static RedissonClient redisson(Consumer<Config> servers) {
    Config config = new Config().setLazyInitialization(true);
    servers.accept(config);
    return Redisson.create(config);
  }

  private static void start(ApplicationContextRunner application, Map<String, Object> beans) {
    ApplicationContextRunner runner = application;
    for (Map.Entry<String, Object> bean : beans.entrySet()) {
      runner =
          runner.withBean(
              bean.getKey(),
              Object.class,
              bean::getValue,
              definition -> definition.setDestroyMethodName("(inferred)"));
    }
    runner.run(context -> assertThat(context).hasNotFailed());
  }
}
