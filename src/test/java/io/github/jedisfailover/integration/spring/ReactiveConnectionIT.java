package io.github.jedisfailover.integration.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import ch.qos.logback.classic.Level;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.exceptions.MasterUnavailableException;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testing.ReplicatedRedis;
import io.github.jedisfailover.testsupport.LogLines;
import io.github.jedisfailover.testsupport.NeedsRedis7;
import io.github.jedisfailover.testsupport.RealSentinels;
import io.github.jedisfailover.testsupport.RotatingLogin;
import io.github.jedisfailover.testsupport.TlsAccess;
import io.github.jedisfailover.testsupport.Waits;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.data.redis.RedisConnectionFailureException;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.data.redis.connection.stream.StreamOffset;
import org.springframework.data.redis.core.ReactiveStringRedisTemplate;
import org.springframework.data.redis.core.script.RedisScript;
import org.springframework.data.redis.stream.StreamReceiver;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.util.retry.Retry;
import redis.clients.authentication.core.SimpleToken;
import redis.clients.authentication.core.TokenAuthConfig;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.HostAndPortMapper;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.authentication.AuthXManager;

/** Checks where Lettuce connects to, and with which settings. */
@Tag("spring")
class ReactiveConnectionIT {
  private static ReactiveStringRedisTemplate template(BeanFactory context) {
    return context.getBean(ReactiveStringRedisTemplate.class);
  }

  private static Mono<Long> increment(BeanFactory context) {
    return template(context).opsForValue().increment("count");
  }

  /** Lettuce fails a command that it sends just before it notices that the connection is reset. */
  private static long incrementAfterFault(BeanFactory context) {
    return increment(context)
        .retryWhen(
            Retry.max(1)
                .filter(
                    failure ->
                        NestedExceptionUtils.getMostSpecificCause(failure) instanceof IOException))
        .block();
  }

  private static ApplicationContextRunner configured(
      RedisNode server, DefaultJedisClientConfig.Builder config) {
    return ReactiveApplication.at(server)
        .withBean(
            JedisFailoverBuilderCustomizer.class,
            () -> builder -> builder.clientConfig(config.build()));
  }

  private static void followsACrash(ApplicationContextRunner application, RedisGroup group) {
    application.run(
        context -> {
          assertThat(increment(context).block()).isOne();
          CompletableFuture<String> job =
              template(context).opsForList().leftPop("jobs", Duration.ZERO).toFuture();
          await().until(() -> group.master().calls("blpop") == 1);
          group.awaitReplicated();
          group.master().kill();
          assertThat(incrementAfterFault(context)).isEqualTo(2);
          template(context).opsForList().rightPush("jobs", "next").block();
          assertThat(Waits.resultOf(job)).isEqualTo("next");
        });
  }

  @Test
  void followsVotingMonitors() {
    try (ReplicatedRedis redis = ReplicatedRedis.builder().monitors(3).start()) {
      followsACrash(ReactiveApplication.with("uri=" + redis.uri()), redis.group());
    }
  }

  @Test
  void followsRedisSentinels() {
    try (RedisServers servers = RedisServers.open()) {
      RedisGroup group = servers.group(1);
      try (RealSentinels sentinels = RealSentinels.start(servers, group, "")) {
        followsACrash(
            ReactiveApplication.with(
                "sentinels=" + ReactiveApplication.list(sentinels.addresses())),
            group);
      }
    }
  }

  @Test
  void aMasterThatRestartsEmptyReceivesNoCommand() {
    try (RedisServers servers = RedisServers.open()) {
      RedisGroup group = servers.group(2);
      RedisNode old = group.master();
      List<RedisNode> replicas = group.replicas();
      // The replicas must not resynchronize with the empty process.
      replicas.forEach(replica -> replica.command("CONFIG", "SET", "masterauth", "wrong"));
      ReactiveApplication.with("nodes=" + ReactiveApplication.list(group.nodes()))
          .run(
              context -> {
                assertThat(increment(context).block()).isOne();
                group.awaitReplicated();
                replicas.forEach(RedisNode::freeze);
                old.kill();
                old.empty();
                if (!old.isAlive()) {
                  old.start();
                }
                CompletableFuture<Long> write = increment(context).toFuture();
                await().during(Duration.ofSeconds(2)).until(() -> old.calls("incr") == 0);
                replicas.forEach(RedisNode::thaw);
                await()
                    .until(
                        () ->
                            replicas.stream().anyMatch(replica -> "master".equals(replica.role())));
                replicas.forEach(replica -> replica.command("CONFIG", "SET", "masterauth", ""));
                assertThat(Waits.resultOf(write)).isEqualTo(2);
              });
    }
  }

  @Test
  @NeedsRedis7("CONFIG SET port")
  void aNewChannelRejectsAnotherProcessAtTheMastersAddress() {
    try (RedisServers servers = RedisServers.open()) {
      RedisGroup group = servers.group(2);
      RedisNode master = group.master();
      RedisNode other = servers.start();
      ReactiveApplication.with("nodes=" + ReactiveApplication.list(group.nodes()))
          .run(
              context -> {
                increment(context).block();
                context
                    .getBean(RedisFailoverClient.class)
                    .settings()
                    .callTimeout(Duration.ofSeconds(1));
                try (Jedis stranger = new Jedis(RedisServers.LOOPBACK, other.port())) {
                  // The open connections stay, as when a proxy or a name starts to lead elsewhere.
                  master.command(
                      "CONFIG", "SET", "port", "" + servers.ports().any(RedisServers.LOOPBACK));
                  stranger.configSet("port", "" + master.port());
                  template(context)
                      .opsForList()
                      .leftPop("jobs", Duration.ofSeconds(1))
                      .onErrorComplete()
                      .block();
                  assertThat(stranger.info("commandstats")).doesNotContain("blpop");
                }
              });
    }
  }

  @Test
  void aSingleServerIsUsedAtItsMappedAddressWithTheDatabaseAlsoAfterARestart() {
    try (RedisServers servers = RedisServers.open()) {
      RedisNode server = servers.start();
      String announced = "127.0.0.1:" + servers.ports().any(RedisServers.LOOPBACK);
      ReactiveApplication.with(
              "nodes=" + announced,
              "address-map=" + announced + "=" + server.address(),
              "database=3")
          .run(
              context -> {
                assertThat(increment(context).block()).isOne();
                server.restart();
                incrementAfterFault(context);
                assertThat(server.info("keyspace")).containsOnlyKeys("db3");
              });
    }
  }

  @Test
  void aNewConnectionUsesTheRotatedPassword() {
    RotatingLogin login = new RotatingLogin();
    try (RedisServers servers = RedisServers.open(login)) {
      RedisNode server = servers.start();
      server.command("ACL", "SETUSER", "default", "off");
      configured(server, login.client())
          .run(
              context -> {
                increment(context).block();
                login.rotate(List.of(server), "second");
                assertThat(incrementAfterFault(context)).isEqualTo(2);
              });
    }
  }

  @Test
  void openConnectionsReceiveRenewedTokens() {
    AtomicReference<String> user = new AtomicReference<>("first");
    AuthXManager tokens =
        new AuthXManager(
            TokenAuthConfig.builder()
                .expirationRefreshRatio(0.5f)
                .lowerRefreshBoundMillis(10)
                .tokenRequestExecTimeoutInMs(60_000)
                .identityProviderConfig(
                    () ->
                        () ->
                            new SimpleToken(
                                user.get(),
                                "token",
                                System.currentTimeMillis() + 1000,
                                System.currentTimeMillis(),
                                Map.of()))
                .build());
    try (RedisServers servers = RedisServers.open()) {
      RedisNode server = servers.start();
      Stream.of("first", "second")
          .forEach(
              name -> server.command("ACL", "SETUSER", name, "on", ">token", "~*", "&*", "+@all"));
      configured(server, DefaultJedisClientConfig.builder().authXManager(tokens))
          .run(
              context -> {
                var message =
                    template(context).listenToChannelLater("news").block().next().toFuture();
                user.set("second");
                try (Jedis observer = new Jedis(RedisServers.LOOPBACK, server.port())) {
                  await()
                      .untilAsserted(
                          () ->
                              assertThat(observer.clientList())
                                  .containsPattern(" sub=1 .* user=second"));
                }
                template(context).convertAndSend("news", "hello").block();
                assertThat(Waits.resultOf(message).getMessage()).isEqualTo("hello");
                assertThat(server.calls("subscribe")).isOne();
              });
    } finally {
      tokens.stop();
    }
  }

  @Test
  void theLibrarysTlsSettingsApply(@TempDir Path directory) {
    assumeTrue(TlsAccess.missing().isEmpty());
    TlsAccess tls = TlsAccess.create(directory, "ip:127.0.0.1");
    try (RedisServers servers = RedisServers.open(tls)) {
      RedisNode server = servers.start();
      configured(server, tls.client())
          .run(context -> assertThat(increment(context).block()).isOne());
      server.command("CONFIG", "SET", "tls-auth-clients", "yes");
      ReactiveApplication.with("nodes=localhost:" + server.port(), "tls=true", "tls-verify=ca")
          .withPropertyValues(
              tls.stores().entrySet().stream()
                  .map(store -> "jedis-failover." + store)
                  .toArray(String[]::new))
          .run(context -> assertThat(increment(context).block()).isEqualTo(2));
    }
  }

  @Test
  void eachChannelVerifiesTheHostName(@TempDir Path directory) {
    assumeTrue(TlsAccess.missing().isEmpty());
    TlsAccess tls = TlsAccess.create(directory, "ip:127.0.0.1");
    try (RedisServers servers = RedisServers.open(tls)) {
      RedisNode server = servers.start();
      // Only Lettuce's later channels get a name that the certificate lacks.
      AtomicReference<String> name = new AtomicReference<>(RedisServers.LOOPBACK);
      HostAndPortMapper mapper =
          node ->
              new HostAndPort(
                  StackWalker.getInstance()
                          .walk(
                              frames ->
                                  frames.anyMatch(
                                      frame -> frame.getClassName().endsWith(".ChannelHandshake")))
                      ? name.get()
                      : node.getHost(),
                  node.getPort());
      configured(server, tls.client().hostAndPortMapper(mapper))
          .run(
              context -> {
                increment(context).block();
                name.set("localhost");
                assertThatThrownBy(
                        template(context).opsForList().leftPop("jobs", Duration.ofSeconds(1))
                            ::block)
                    .isInstanceOf(RedisConnectionFailureException.class)
                    .hasStackTraceContaining("matching localhost");
              });
    }
  }

  @Test
  void withoutRedisNothingBlocksAndCommandsAndSubscriptionsRecover() {
    try (RedisServers servers = RedisServers.open()) {
      RedisNode server = servers.start();
      server.kill();
      ReactiveApplication.at(server)
          .withPropertyValues("jedis-failover.start-timeout=0", "jedis-failover.call-timeout=300ms")
          .run(
              context -> {
                var message = template(context).listenToChannel("news").next().toFuture();
                assertThatThrownBy(increment(context)::block)
                    .isInstanceOf(RedisConnectionFailureException.class)
                    .hasCauseInstanceOf(MasterUnavailableException.class);
                context.getBean(RedisFailoverClient.class).settings().callTimeout(Waits.DEFAULT);
                CompletableFuture<Long> write = increment(context).retry(1).toFuture();
                server.start();
                assertThat(Waits.resultOf(write)).isOne();
                await().until(() -> server.command("PUBLISH", "news", "hello").equals(1L));
                assertThat(Waits.resultOf(message).getMessage()).isEqualTo("hello");
              });
    }
  }

  @Test
  void theContextRestartsAndLeavesNoThreadEvenDuringAnOutage() {
    Set<Thread> before = Thread.getAllStackTraces().keySet();
    try (RedisServers servers = RedisServers.open()) {
      RedisNode server = servers.start();
      ReactiveApplication.at(server)
          .run(
              context -> {
                assertThat(context)
                    .getBean(RedisConnectionFactory.class)
                    .isInstanceOf(FailoverConnectionFactory.class);
                context.stop();
                context.start();
                assertThat(increment(context).block()).isOne();
                server.kill();
                var message = template(context).listenToChannel("news").next().toFuture();
                CompletableFuture<Long> write = increment(context).toFuture();
                context.close();
                await().until(() -> message.isDone() && write.isDone());
              });
    }
    await()
        .untilAsserted(
            () ->
                assertThat(Thread.getAllStackTraces().keySet())
                    .filteredOn(thread -> !before.contains(thread))
                    .noneMatch(thread -> thread.getName().matches("(lettuce|ha-reactive).*")));
  }

  @Test
  void blockingCommandsContinueAfterASwitchover() {
    try (RedisServers servers = RedisServers.open()) {
      RedisGroup group = servers.group(2);
      ApplicationContextRunner application =
          ReactiveApplication.with("nodes=" + ReactiveApplication.list(group.nodes()));
      application.run(
          context ->
              application.run(
                  other -> {
                    for (BeanFactory initiator : List.of(context, other)) {
                      ReactiveStringRedisTemplate redis = template(context);
                      redis.delete("events").block();
                      CompletableFuture<String> job =
                          redis.opsForList().leftPop("jobs", Duration.ZERO).toFuture();
                      CompletableFuture<?> event =
                          StreamReceiver.create(redis.getConnectionFactory())
                              .receive(StreamOffset.fromStart("events"))
                              .next()
                              .toFuture();
                      await()
                          .until(
                              () ->
                                  "2"
                                      .equals(
                                          group.master().info("clients").get("blocked_clients")));
                      group.awaitReplicated();
                      await()
                          .ignoreExceptions()
                          .untilAsserted(initiator.getBean(RedisFailoverClient.class)::switchover);
                      group.master().command("RPUSH", "jobs", "next");
                      group.master().command("XADD", "events", "*", "kind", "sale");
                      assertThat(Waits.resultOf(job)).isEqualTo("next");
                      assertThat(event).succeedsWithin(Waits.DEFAULT);
                    }
                  }));
    }
  }

  @Test
  void theTextOfTheUnblockedErrorIsOrdinaryData() {
    String text = "-UNBLOCKED force unblock from blocking operation";
    try (RedisServers servers = RedisServers.open()) {
      ReactiveApplication.at(servers.start())
          .run(
              context -> {
                ReactiveStringRedisTemplate redis = template(context);
                redis.opsForList().rightPush("jobs", text).block();
                assertThat(redis.opsForList().leftPop("jobs", Duration.ZERO).block(Waits.DEFAULT))
                    .isEqualTo(text);
                RedisScript<String> script = RedisScript.of("return {err=ARGV[1]}", String.class);
                assertThatThrownBy(
                        () ->
                            redis
                                .execute(script, List.of(), List.of(text.substring(1)))
                                .blockLast(Waits.DEFAULT))
                    .hasStackTraceContaining(text.substring(1));
              });
    }
  }

  @Test
  void waitingSubscriptionsLogOneWarningPerOutage() {
    try (RedisServers servers = RedisServers.open()) {
      RedisNode server = servers.start();
      ReactiveApplication.at(server)
          .run(
              context -> {
                context
                    .getBean(RedisFailoverClient.class)
                    .settings()
                    .callTimeout(Duration.ofMillis(500));
                for (String channel : List.of("first", "second")) {
                  try (LogLines log = LogLines.from(Level.WARN)) {
                    server.kill();
                    CompletableFuture<?> subscribed =
                        Flux.range(0, 10)
                            .flatMap(i -> template(context).listenToChannelLater(channel))
                            .then()
                            .toFuture();
                    await().until(() -> !log.with("subscription is waiting").isEmpty());
                    server.start();
                    Waits.resultOf(subscribed);
                    assertThat(log.with("subscription is waiting")).hasSize(1);
                  }
                }
              });
    }
  }

  @Test
  void aBlockingPopIsNotResentToADemotedMasterThatTheSentinelsStillReport() {
    try (RedisServers servers = RedisServers.open()) {
      RedisGroup group = servers.group(0);
      RedisNode master = group.master();
      try (RealSentinels sentinels = RealSentinels.start(servers, group, "")) {
        ReactiveApplication.with("sentinels=" + ReactiveApplication.list(sentinels.addresses()))
            .run(
                context -> {
                  CompletableFuture<String> job =
                      template(context).opsForList().leftPop("jobs", Duration.ZERO).toFuture();
                  await().until(() -> master.calls("blpop") == 1);
                  master.command("REPLICAOF", RedisServers.LOOPBACK, "" + servers.start().port());
                  await().during(Duration.ofSeconds(1)).until(() -> !job.isDone());
                  master.promote();
                  master.command("RPUSH", "jobs", "next");
                  assertThat(Waits.resultOf(job)).isEqualTo("next");
                });
      }
    }
  }
}
