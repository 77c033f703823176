package io.github.jedisfailover.integration.spring;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.aot.hint.ExecutableMode;
import org.springframework.aot.hint.MemberCategory;
import org.springframework.aot.hint.ReflectionHints;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;

/** Registers this package's reflection and proxies for a native image. */
@NullMarked
final class SpringHints implements RuntimeHintsRegistrar {
  /** The methods that are called by reflection, as regular expressions by type name. */
  private static final Map<String, String> METHODS =
      Map.ofEntries(
          Map.entry(SpringDataDetails.BOOT_3, "get.*"),
          Map.entry(SpringDataDetails.BOOT_3 + "$Standalone", "get.*"),
          Map.entry(SpringDataDetails.BOOT_4, "get.*"),
          Map.entry(SpringDataDetails.BOOT_4 + "$Standalone", "get.*"),
          Map.entry(Boot3Health.PACKAGE + "CompositeHealthContributor", "fromMap"),
          Map.entry(Boot3Health.PACKAGE + "Health", "status"),
          Map.entry(Boot3Health.PACKAGE + "Health$Builder", "withDetails|build"),
          Map.entry(SessionAutoConfiguration.CONFIGURATION, "setRedisConnectionFactory"),
          Map.entry(ReactiveSessionDatabase.REPOSITORY, "getSessionRedisOperations|setDatabase"),
          Map.entry(VersionWarning.CONVERTERS, "toSetCommandExPxArgument|toGetExParams"),
          Map.entry(GivenProperty.PREFIXED_SOURCES.get(0), "getPrefix"),
          Map.entry(GivenProperty.PREFIXED_SOURCES.get(1), "getPrefix"),
          Map.entry(
              "org.springframework.data.redis.connection.RedisStreamCommands$XPendingOptions",
              "getMinIdleTime"),
          Map.entry(FixedAddresses.REDISSON, "getConfig"),
          Map.entry("org.redisson.config.Config", "get.*Servers?Config"),
          Map.entry("org.redisson.config.SingleServerConfig", "getAddress"),
          Map.entry("org.redisson.config.MasterSlaveServersConfig", "getMasterAddress"));

  private static final String CONNECTION = "org.springframework.data.redis.connection.";

  private static final Map<String, List<String>> FIELDS =
      Map.of(
          CONNECTION + "lettuce.LettuceConnectionFactory",
          List.of("configuration"),
          FixedAddresses.REDISSON_FACTORY,
          List.of("redisson"),
          SpringDataBeansAutoConfiguration.CONTAINER,
          List.of("subscriptionExecutor", "taskExecutor"),
          CONNECTION + "jedis.JedisConnection",
          List.of("pipelinedResults", "txResults"),
          "org.springframework.data.redis.core.RedisTemplate",
          List.of("scriptExecutor"),
          "org.springframework.core.task.SimpleAsyncTaskExecutor",
          List.of("taskDecorator"),
          "org.springframework.scheduling.concurrent.ThreadPoolTaskExecutor",
          List.of("taskDecorator"));

  /** Each of these interfaces has a proxy, which may pass on a call by reflection. */
  private static final List<String> PROXIES =
      List.of(
          Boot3Health.INDICATOR,
          Boot3Health.PACKAGE + "StatusAggregator",
          "org.springframework.boot.health.actuate.endpoint.StatusAggregator",
          CONNECTION + "RedisGeoCommands",
          CONNECTION + "RedisHashCommands",
          CONNECTION + "RedisKeyCommands",
          CONNECTION + "RedisListCommands",
          CONNECTION + "RedisScriptingCommands",
          CONNECTION + "RedisServerCommands",
          CONNECTION + "RedisSetCommands",
          CONNECTION + "RedisStreamCommands",
          CONNECTION + "RedisStringCommands",
          CONNECTION + "RedisZSetCommands");

  /** These types are only looked up by name. */
  private static final List<String> TYPES =
      List.of(
          AotClientCheck.FACTORY,
          Boot3Health.PACKAGE + "HealthContributor",
          "io.micrometer.core.instrument.MeterRegistry");

  @Override
  public void registerHints(RuntimeHints hints, @Nullable ClassLoader loader) {
    ReflectionHints reflection = hints.reflection();
    TYPES.forEach(name -> reflection.registerTypeIfPresent(loader, name));
    FIELDS.forEach(
        (name, fields) ->
            reflection.registerTypeIfPresent(
                loader, name, type -> fields.forEach(type::withField)));
    METHODS.forEach(
        (name, methods) ->
            Reflective.type(name).stream()
                .flatMap(type -> Stream.of(type.getDeclaredMethods()))
                .filter(method -> method.getName().matches(methods))
                .forEach(method -> reflection.registerMethod(method, ExecutableMode.INVOKE)));
    for (String name : PROXIES) {
      Reflective.type(name).ifPresent(hints.proxies()::registerJdkProxy);
      reflection.registerTypeIfPresent(loader, name, MemberCategory.INVOKE_PUBLIC_METHODS);
    }
    reflection.registerTypeIfPresent(
        loader, CONNECTION + "jedis.JedisConnection", MemberCategory.INVOKE_PUBLIC_CONSTRUCTORS);
    reflection.registerTypeIfPresent(
        loader, CONNECTION + "jedis.JedisResult", MemberCategory.INVOKE_DECLARED_CONSTRUCTORS);
  }
}
