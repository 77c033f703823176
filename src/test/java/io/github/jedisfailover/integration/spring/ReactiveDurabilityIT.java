package io.github.jedisfailover.integration.spring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.exceptions.MasterUnavailableException;
import io.github.jedisfailover.exceptions.NotReplicatedException;
import io.github.jedisfailover.exceptions.OutcomeUnknownException;
import io.github.jedisfailover.internal.base.jedis.AdmittedMaster;
import io.github.jedisfailover.internal.base.jedis.ClientAccess;
import io.github.jedisfailover.internal.base.jedis.DriverWrites;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testing.ReplicatedRedis;
import io.github.jedisfailover.testsupport.RealSentinels;
import io.github.jedisfailover.testsupport.Waits;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.dao.QueryTimeoutException;
import org.springframework.data.redis.RedisConnectionFailureException;
import org.springframework.data.redis.connection.BitFieldSubCommands;
import org.springframework.data.redis.connection.BitFieldSubCommands.BitFieldType;
import org.springframework.data.redis.core.ReactiveStringRedisTemplate;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.data.redis.core.script.RedisScript;
import org.springframework.session.ReactiveSessionRepository;
import org.springframework.session.Session;
import org.springframework.session.data.redis.config.annotation.web.server.EnableRedisWebSession;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Checks that a reactive write completes only when a blocking write would. */
class ReactiveDurabilityIT {
  private static final Duration MOMENT = Duration.ofMillis(300);

  private final RedisServers servers = RedisServers.open();

  @Configuration(proxyBeanMethods = false)
  @EnableRedisWebSession
  static class Sessions {}

  @AfterEach
  void stopServers() {
    servers.close();
  }

  private static ApplicationContextRunner application(RedisGroup group, String... settings) {
    return ReactiveApplication.with(settings)
        .withPropertyValues("jedis-failover.nodes=" + ReactiveApplication.list(group.nodes()));
  }

  /** Returns the template once a write has succeeded. */
  private static ReactiveStringRedisTemplate ready(BeanFactory context) {
    ReactiveStringRedisTemplate redis = context.getBean(ReactiveStringRedisTemplate.class);
    await().ignoreExceptions().until(() -> redis.opsForValue().set("key", "value").block());
    return redis;
  }

  private static void assertWaiting(List<? extends CompletableFuture<?>> writes) {
    await().during(MOMENT).until(() -> writes.stream().noneMatch(CompletableFuture::isDone));
  }

  private static <S extends Session> Mono<Void> saveNew(ReactiveSessionRepository<S> sessions) {
    return sessions.createSession().flatMap(sessions::save);
  }

  @Test
  void onlyWritesWaitForFrozenReplicas() {
    RedisGroup group = servers.group(2);
    application(group)
        .withUserConfiguration(Sessions.class)
        .run(
            context -> {
              ReactiveStringRedisTemplate redis = ready(context);
              redis.opsForList().rightPush("jobs", "job").block();
              redis.opsForSet().add("set", "a", "b").block();
              List<RedisNode> replicas = group.replicas();
              replicas.forEach(RedisNode::freeze);

              BitFieldSubCommands bits = BitFieldSubCommands.create();
              BitFieldType type = BitFieldType.unsigned(8);
              ReactiveSessionRepository<?> sessions =
                  context.getBean(ReactiveSessionRepository.class);
              var script = RedisScript.of("return redis.call('INCR', KEYS[1])", Long.class);
              var count = redis.execute(script, List.of("count")).next().toFuture();
              var job = redis.opsForList().leftPop("jobs", Duration.ZERO).toFuture();
              var member = redis.opsForSet().pop("set", 2).next().toFuture();
              var field = redis.opsForValue().bitField("bits", bits.incr(type).valueAt(0).by(3));
              List<CompletableFuture<?>> writes =
                  List.of(count, job, member, field.toFuture(), saveNew(sessions).toFuture());

              assertThat(redis.opsForValue().get("key").block()).isEqualTo("value");
              assertThat(redis.opsForValue().bitField("none", bits.get(type).valueAt(0)).block())
                  .containsExactly(0L);
              assertThat(redis.convertAndSend("news", "text").block()).isZero();
              assertThat(redis.opsForList().leftPop("none").block()).isNull();
              assertThat(redis.opsForSet().pop("none", 2).collectList().block()).isEmpty();
              assertWaiting(writes);

              replicas.get(0).thaw();
              assertThat(writes).allSatisfy(w -> assertThat(w).succeedsWithin(Waits.DEFAULT));
              assertThat(count).isCompletedWithValue(1L);
              assertThat(job).isCompletedWithValue("job");
              assertThat(member.join()).isIn("a", "b");
            });
  }

  @Test
  void thousandsOfWritesWaitWithoutThreadsAndShareTheirQueries() {
    RedisGroup group = servers.group(2);
    application(group)
        .run(
            context -> {
              ReactiveStringRedisTemplate redis = ready(context);
              RedisNode master = group.master();
              List<RedisNode> replicas = group.replicas();
              int threads = Thread.activeCount();
              long queries = master.calls("info");
              replicas.forEach(RedisNode::freeze);
              List<CompletableFuture<Long>> writes =
                  redis
                      .hasKey("key") // The event loop itself then submits the writes.
                      .map(
                          found ->
                              IntStream.range(0, 5_000)
                                  .mapToObj(i -> redis.opsForValue().increment("n").toFuture())
                                  .toList())
                      .block();
              assertWaiting(Objects.requireNonNull(writes));
              assertThat(Thread.activeCount()).isLessThan(threads + 50);

              replicas.forEach(RedisNode::thaw);
              assertThat(Waits.resultOf(writes.get(4_999))).isEqualTo(5_000);
              assertThat(writes.stream().map(CompletableFuture::join)).isSorted();
              assertThat(master.calls("info") - queries).isLessThan(2_500);
            });
  }

  @Test
  void aLastingRefusalFailsWritesOnlyUntilOneIsConfirmed() {
    RedisGroup group = servers.group(2);
    application(group)
        .run(
            context -> {
              ReactiveStringRedisTemplate redis = ready(context);
              RedisNode master = group.master();
              List<RedisNode> replicas = group.replicas();
              master.command("CONFIG", "SET", "min-replicas-to-write", "1");
              replicas.forEach(RedisNode::kill);

              assertThat(catchThrowable(awaitWaitingWrite(redis)::join))
                  .hasStackTraceContaining("was not sent")
                  .hasStackTraceContaining("NOREPLICAS");

              replicas.forEach(replica -> rejoin(replica, master));
              ready(context);
              replicas.forEach(RedisNode::kill);
              CompletableFuture<Long> write = awaitWaitingWrite(redis);
              replicas.forEach(replica -> rejoin(replica, master));
              assertThat(write).succeedsWithin(Waits.DEFAULT);
            });
  }

  private static void rejoin(RedisNode replica, RedisNode master) {
    replica.start("--replicaof", master.address().host(), Integer.toString(master.port()));
  }

  /** The master refuses the writes that are sent before the client has noticed the outage. */
  private static CompletableFuture<Long> awaitWaitingWrite(ReactiveStringRedisTemplate redis) {
    return await()
        .until(
            () -> redis.opsForValue().increment("n").toFuture(),
            write ->
                write
                    .handle((value, error) -> false)
                    .completeOnTimeout(true, MOMENT.toMillis(), TimeUnit.MILLISECONDS)
                    .join());
  }

  @Test
  void anUnconfirmedPopFailsWithItsElement() {
    RedisGroup group = servers.group(2);
    application(group, "copy-timeout=300ms")
        .run(
            context -> {
              ReactiveStringRedisTemplate redis = ready(context);
              group.master().command("RPUSH", "jobs", "job");
              var jobs = redis.opsForList();
              assertThat(jobs.leftPop("none", Duration.ofSeconds(1)).block()).isNull();
              group.replicas().forEach(RedisNode::freeze);

              Throwable failure = catchThrowable(jobs.leftPop("jobs", Duration.ZERO)::block);

              assertThat(failure).isInstanceOf(RedisConnectionFailureException.class);
              assertThat(failure.getCause())
                  .isInstanceOfSatisfying(
                      NotReplicatedException.class,
                      cause ->
                          assertThat((List<?>) cause.reply().orElseThrow())
                              .last()
                              .isEqualTo("job".getBytes(UTF_8)));
            });
  }

  @Test
  void withoutReplicasAWriteIsNotSentAndFailsLikeABlockingOne() {
    RedisGroup group = servers.group(2);
    application(group, "call-timeout=2s", "compatibility=lettuce")
        .run(
            context -> {
              ReactiveStringRedisTemplate redis = ready(context);
              RedisNode master = group.master();
              List<RedisNode> replicas = group.replicas();
              replicas.forEach(RedisNode::kill);
              StringRedisTemplate blocking = context.getBean(StringRedisTemplate.class);
              await()
                  .untilAsserted(
                      () ->
                          assertThatThrownBy(() -> blocking.opsForValue().set("key", "value"))
                              .isInstanceOf(QueryTimeoutException.class)
                              .hasCauseInstanceOf(MasterUnavailableException.class));

              CompletableFuture<Long> write = redis.opsForValue().increment("n").toFuture();
              assertThat(redis.opsForValue().get("key").block()).isEqualTo("value");
              assertThat(write).isNotDone();
              assertThat(catchThrowable(write::join).getCause())
                  .isInstanceOf(QueryTimeoutException.class)
                  .hasCauseInstanceOf(MasterUnavailableException.class)
                  .hasMessageContaining("INCR was not sent", "replicas");
              assertThat(master.calls("incr")).isZero();
            });
  }

  @Test
  void aWriteThatWaitsUnsentContinuesWhenAReplicaReturns() {
    RedisGroup group = servers.group(2);
    application(group)
        .run(
            context -> {
              ReactiveStringRedisTemplate redis = ready(context);
              RedisNode master = group.master();
              List<RedisNode> replicas = group.replicas();
              replicas.forEach(RedisNode::kill);
              redis.opsForValue().set("key", "other").subscribe(null, unconfirmed -> {});
              RedisFailoverClient client = context.getBean(RedisFailoverClient.class);
              await().until(() -> client.health().toString().contains("Writes are blocked"));

              CompletableFuture<Long> write = redis.opsForValue().increment("n").toFuture();
              redis.opsForValue().increment("n").subscribe().dispose();
              assertWaiting(List.of(write));
              master.command("CLIENT", "KILL", "TYPE", "normal");
              replicas.get(0).startAsReplicaOf(master);

              assertThat(Waits.resultOf(write)).isOne();
              assertThat(master.calls("incr")).isOne();
            });
  }

  @Test
  void aCrashDuringLagLosesNoCompletedWrite() {
    RedisGroup group = servers.group(2);
    application(group)
        .run(
            context -> {
              ReactiveStringRedisTemplate redis = ready(context);
              RedisNode old = group.master();
              List<RedisNode> replicas = group.replicas();
              Load load = new Load(redis, 20);
              load.awaitMore();
              replicas.forEach(node -> node.command("CONFIG", "SET", "masterauth", "wrong"));
              old.command("CLIENT", "KILL", "TYPE", "replica");
              await().during(MOMENT).until(old::isAlive);
              old.kill();
              replicas.forEach(node -> node.command("CONFIG", "SET", "masterauth", ""));
              group.awaitMasterOtherThan(old);
              load.awaitMore();
              load.stop();

              load.assertStored();
              assertThat(load.errors)
                  .isNotEmpty()
                  .allMatch(
                      error ->
                          error.getCause() instanceof OutcomeUnknownException || isReset(error));
            });
  }

  private static boolean isReset(Throwable error) {
    return NestedExceptionUtils.getMostSpecificCause(error) instanceof IOException;
  }

  @Test
  void aSwitchoverUnderLoadLeavesNoWriteUnconfirmed() {
    RedisGroup group = servers.group(2);
    application(group)
        .run(
            context -> {
              Load load = new Load(ready(context), 500);
              for (int i = 0; i < 3; i++) {
                load.awaitMore();
                await()
                    .ignoreExceptions()
                    .untilAsserted(context.getBean(RedisFailoverClient.class)::switchover);
              }
              load.awaitMore();
              load.stop();

              load.assertStored();
              assertThat(load.errors)
                  .allMatch(
                      error ->
                          isReset(error) || String.valueOf(error.getCause()).contains("READONLY"));
            });
  }

  @Test
  void aWriteIsConfirmedWithoutAnOffsetFromItsConnection() {
    RedisGroup group = servers.group(2);
    application(group)
        .run(
            context -> {
              ready(context);
              AdmittedMaster master =
                  ClientAccess.of(context.getBean(RedisFailoverClient.class))
                      .orElseThrow()
                      .awaitMaster();
              DriverWrites.Batch batch = master.writes().adopt(0);
              List<RedisNode> replicas = group.replicas();
              RedisNode node = group.master();
              replicas.forEach(RedisNode::freeze);
              node.command("INCR", "n");

              CompletableFuture<DriverWrites.Doubt> doubt = new CompletableFuture<>();
              batch.confirm(null, doubt::complete);

              assertWaiting(List.of(doubt));
              replicas.forEach(RedisNode::thaw);
              assertThat(Waits.resultOf(doubt)).isNull();
            });
  }

  @Test
  void oneServerNeedsNoQuery() {
    RedisNode server = servers.start();
    ReactiveApplication.at(server)
        .run(
            context -> {
              ReactiveStringRedisTemplate redis = ready(context);
              long queries = server.calls("info");
              Flux.range(0, 200).concatMap(i -> redis.opsForValue().increment("n")).blockLast();
              assertThat(server.calls("info") - queries).isLessThan(100);
            });
  }

  @Test
  void oneServerRejectsAnExplicitDurability() {
    ReactiveApplication.at(servers.start())
        .withPropertyValues("jedis-failover.durability=replicated")
        .run(
            context ->
                assertThatThrownBy(
                        context.getBean(ReactiveStringRedisTemplate.class).delete("key")::block)
                    .isInstanceOf(RedisConnectionFailureException.class)
                    .hasMessageContaining("require a replica"));
  }

  @Test
  void anAsyncWriteDoesNotWait() {
    RedisGroup group = servers.group(2);
    application(group, "durability=async")
        .run(
            context -> {
              ReactiveStringRedisTemplate redis = ready(context);
              group.replicas().forEach(RedisNode::freeze);
              assertThat(redis.opsForValue().increment("n").block()).isOne();
            });
  }

  @Test
  void withSentinelsAWriteWaitsForTheReplica() {
    RedisGroup group = servers.group(1);
    RedisNode replica = group.replicas().get(0);
    try (RealSentinels sentinels = RealSentinels.start(servers, group, "")) {
      ReactiveApplication.with("sentinels=" + ReactiveApplication.list(sentinels.addresses()))
          .run(
              context -> {
                ReactiveStringRedisTemplate redis = ready(context);
                replica.command("CLIENT", "PAUSE", "60000", "WRITE");
                CompletableFuture<Long> write = redis.opsForValue().increment("n").toFuture();
                assertWaiting(List.of(write));
                replica.command("CLIENT", "UNPAUSE");
                assertThat(Waits.resultOf(write)).isOne();
              });
    }
  }

  @Test
  void aFencedWriteNeedsTheLeaseOfTheVoters() {
    try (ReplicatedRedis redis = ReplicatedRedis.builder().monitors(3).start()) {
      ReactiveApplication.with("uri=" + redis.uri(), "durability=fenced", "call-timeout=2s")
          .run(
              context -> {
                ReactiveStringRedisTemplate template = ready(context);
                RedisNode master = redis.master();
                CompletableFuture<String> job =
                    template.opsForList().leftPop("jobs", Duration.ZERO).toFuture();
                await().until(() -> master.calls("blpop") == 1);
                redis.monitors().forEach(monitor -> monitor.close());
                await()
                    .untilAsserted(
                        () ->
                            assertThatThrownBy(template.delete("key")::block)
                                .hasCauseInstanceOf(MasterUnavailableException.class));

                master.command("RPUSH", "jobs", "job");

                assertThat(catchThrowable(job::join).getCause())
                    .hasCauseInstanceOf(OutcomeUnknownException.class);
              });
    }
  }

  /** Adds distinct numbers to a set, and notes which of these writes have completed. */
  private static final class Load {
    final Queue<Throwable> errors = new ConcurrentLinkedQueue<>();
    private final Queue<String> completed = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean stopped = new AtomicBoolean();
    private final ReactiveStringRedisTemplate redis;
    private final CompletableFuture<Void> end;

    Load(ReactiveStringRedisTemplate redis, int concurrency) {
      this.redis = redis;
      end =
          Flux.range(0, Integer.MAX_VALUE)
              .takeWhile(i -> !stopped.get())
              .map(String::valueOf)
              .flatMap(this::add, concurrency)
              .then()
              .toFuture();
    }

    private Mono<Long> add(String number) {
      return redis
          .opsForSet()
          .add("numbers", number)
          .doOnNext(added -> completed.add(number))
          .doOnError(errors::add)
          .onErrorComplete();
    }

    void awaitMore() {
      int before = completed.size();
      await().until(() -> completed.size() > before + 1_000);
    }

    void stop() {
      stopped.set(true);
      assertThat(end).succeedsWithin(Waits.DEFAULT);
    }

    void assertStored() {
      var stored = redis.opsForSet().members("numbers").collect(Collectors.toSet()).block();
      assertThat(completed.stream().filter(number -> !stored.contains(number))).isEmpty();
    }
  }
}
