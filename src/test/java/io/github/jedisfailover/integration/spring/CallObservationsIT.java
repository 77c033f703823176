package io.github.jedisfailover.integration.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.SharedGroup;
import io.github.jedisfailover.integration.opentelemetry.OpenTelemetryCalls;
import io.github.jedisfailover.metrics.CallObserver;
import io.micrometer.common.KeyValue;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationHandler;
import io.micrometer.observation.ObservationRegistry;
import io.opentelemetry.api.OpenTelemetry;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.asm.ClassWriter;
import org.springframework.asm.Opcodes;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.context.annotation.ImportCandidates;
import org.springframework.boot.data.redis.autoconfigure.DataRedisAutoConfiguration;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.data.redis.support.atomic.RedisAtomicLong;
import org.springframework.util.ClassUtils;
import org.springframework.util.StringUtils;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Pipeline;
import redis.clients.jedis.Transaction;

/** Spring Boot records an observation for each call. */
class CallObservationsIT {
  @RegisterExtension static final SharedGroup SERVERS = new SharedGroup(0);

  private final List<Observation.Context> observed = new CopyOnWriteArrayList<>();

  private ObservationRegistry registry() {
    ObservationRegistry registry = ObservationRegistry.create();
    registry
        .observationConfig()
        .observationHandler(
            new ObservationHandler<>() {
              @Override
              public boolean supportsContext(Observation.Context context) {
                return context.getName().equals("jedis.failover.command");
              }

              @Override
              public void onStop(Observation.Context context) {
                observed.add(context);
              }
            });
    return registry;
  }

  private static ApplicationContextRunner withoutRegistry() {
    Class<?>[] listed =
        ImportCandidates.load(AutoConfiguration.class, null).getCandidates().stream()
            .filter(name -> name.startsWith(CallObservationsIT.class.getPackageName()))
            .map(name -> ClassUtils.resolveClassName(name, null))
            .toArray(Class<?>[]::new);
    return new ApplicationContextRunner()
        .withConfiguration(AutoConfigurations.of(listed))
        .withConfiguration(AutoConfigurations.of(DataRedisAutoConfiguration.class))
        .withPropertyValues("jedis-failover.uri=redis+failover://" + nodes());
  }

  private static String nodes() {
    return StringUtils.collectionToCommaDelimitedString(SERVERS.group().nodes());
  }

  private ApplicationContextRunner application() {
    return withoutRegistry().withBean(ObservationRegistry.class, this::registry);
  }

  private static void increment(ApplicationContext context) {
    assertThat(context.getBean(StringRedisTemplate.class).opsForValue().increment("secret"))
        .isPositive();
  }

  private int observationsOfOneCall(ApplicationContextRunner application) {
    observed.clear();
    application.run(CallObservationsIT::increment);
    return observed.size();
  }

  @ParameterizedTest
  @CsvSource({"'', 1", "true, 1", "false, 0"})
  void callsAreObservedUnlessThePropertyIsFalse(String property, int expected) {
    ApplicationContextRunner application =
        application().withPropertyValues("jedis-failover.observations=" + property);
    assertThat(observationsOfOneCall(application)).isEqualTo(expected);
  }

  @Test
  void anObservationHasItsParentAndLettucesTags() {
    application()
        .run(
            context -> {
              Observation request =
                  Observation.createNotStarted(
                      "request", context.getBean(ObservationRegistry.class));
              request.observe(() -> increment(context));
              assertThat(observed).hasSize(1);
              Observation.Context call = observed.get(0);
              assertThat(call.getParentObservation()).isSameAs(request);
              assertThat(call.getContextualName()).isEqualTo("incr");
              assertThat(call.getAllKeyValues())
                  .containsExactlyInAnyOrder(
                      KeyValue.of("db.system", "redis"),
                      KeyValue.of("db.operation", "INCR"),
                      KeyValue.of("net.transport", "IP.TCP"),
                      KeyValue.of("net.sock.peer.addr", "127.0.0.1"),
                      KeyValue.of(
                          "net.sock.peer.port", Integer.toString(SERVERS.group().master().port())),
                      KeyValue.of("error.type", "none"));
            });
  }

  @ParameterizedTest
  @CsvSource({
    "WRONGTYPE SECRET, WRONGTYPE",
    "SECRET is locked, redis.clients.jedis.exceptions.JedisDataException"
  })
  void anErrorQuotesNoKeyOrValue(String error, String type) {
    application()
        .run(
            context -> {
              RedisFailoverClient redis = context.getBean(RedisFailoverClient.class);
              assertThatThrownBy(() -> redis.eval("return redis.error_reply(ARGV[1])", 0, error))
                  .hasMessageContaining("SECRET");
              assertThat(observed).hasSize(1);
              assertThat(observed.get(0).getError()).hasMessage(type).hasNoCause();
              assertThat(observed.get(0).toString())
                  .contains("error.type='" + type + "'")
                  .doesNotContain("SECRET");
            });
  }

  @Test
  void theCommandsBeforeMultiAreObserved() {
    application()
        .run(
            context -> {
              RedisAtomicLong counter =
                  new RedisAtomicLong("counter", context.getBean(RedisConnectionFactory.class), 1);
              observed.clear();
              assertThat(counter.compareAndSet(1, 2)).isTrue();
              assertThat(observed)
                  .extracting(Observation.Context::getContextualName)
                  .containsExactly("watch", "get", "multi set");
            });
  }

  @Test
  void theCallsOfAPoolObjectAreObserved() {
    application()
        .run(
            context -> {
              RedisFailoverClient redis = context.getBean(RedisFailoverClient.class);
              try (Jedis jedis = redis.asPool().getResource()) {
                jedis.incr("count");
                try (Pipeline pipeline = jedis.pipelined()) {
                  pipeline.incr("count");
                  pipeline.incr("count");
                }
                try (Transaction transaction = jedis.multi()) {
                  transaction.incr("count");
                  transaction.incr("count");
                  transaction.exec();
                }
              }
              assertThat(observed)
                  .extracting(Observation.Context::getContextualName)
                  .containsExactly("incr", "pipeline incr", "multi incr");
            });
  }

  @Test
  void theApplicationsObserverKeepsWorking() {
    List<String> operations = new CopyOnWriteArrayList<>();
    CallObserver own = (client, database, operation, size) -> result -> operations.add(operation);
    assertThat(observationsOfOneCall(observedBy(own).withClassLoader(new WithTracing()))).isOne();
    assertThat(operations).containsExactly("INCR");
  }

  @Test
  void openTelemetryCallsReplacesObservationsThatWouldBeSpans() {
    ApplicationContextRunner application = observedBy(OpenTelemetryCalls.of(OpenTelemetry.noop()));
    assertThat(observationsOfOneCall(application)).isOne();
    assertThat(observationsOfOneCall(application.withClassLoader(new WithTracing()))).isZero();
  }

  private ApplicationContextRunner observedBy(CallObserver own) {
    return application()
        .withBean(CallObserver.class, () -> own)
        .withInitializer(
            context ->
                ((GenericApplicationContext) context)
                    .registerBean(
                        JedisFailoverBuilderCustomizer.class,
                        () ->
                            builder -> builder.observeCalls(context.getBean(CallObserver.class))));
  }

  @Test
  void theRegistryMayDependOnRedis() {
    ApplicationContextRunner application =
        withoutRegistry()
            .withBean(
                ObservationRegistry.class,
                this::registry,
                bean -> bean.setDependsOn("stringRedisTemplate"));
    assertThat(observationsOfOneCall(application)).isOne();
  }

  @Test
  void neitherARegistryNorMicrometerIsNeeded() {
    ApplicationContextRunner application = withoutRegistry();
    application.run(CallObservationsIT::increment);
    application
        .withClassLoader(new FilteredClassLoader(ObservationRegistry.class))
        .run(
            context -> {
              increment(context);
              assertThat(context).doesNotHaveBean("jedisFailoverObservations");
            });
  }

  /** Has the class by which the library recognizes Micrometer Tracing. */
  private static final class WithTracing extends ClassLoader {
    WithTracing() {
      super(ClassUtils.getDefaultClassLoader());
      ClassWriter type = new ClassWriter(0);
      type.visit(
          Opcodes.V17,
          Opcodes.ACC_PUBLIC,
          "io/micrometer/tracing/Tracer",
          null,
          "java/lang/Object",
          null);
      byte[] bytes = type.toByteArray();
      defineClass(null, bytes, 0, bytes.length);
    }
  }
}
