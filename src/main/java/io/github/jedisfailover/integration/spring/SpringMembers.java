package io.github.jedisfailover.integration.spring;

import static io.github.jedisfailover.internal.base.jedis.ExpectedMember.constructor;
import static io.github.jedisfailover.internal.base.jedis.ExpectedMember.field;
import static io.github.jedisfailover.internal.base.jedis.ExpectedMember.method;

import io.github.jedisfailover.internal.base.jedis.ExpectedMember;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.springframework.core.convert.converter.Converter;
import redis.clients.jedis.Response;

/**
 * The members of Spring and Redisson that this package uses by reflection. {@link SpringHints} must
 * register each of them, and {@link BootHealthTypes} has those of Boot's health checks.
 */
@NullMarked
final class SpringMembers {
  private static final String DATA = "org.springframework.data.redis.";

  private static final String BATCHES =
      "scripts, stream reads, hashes, PING and TIME keep the uncorrected results of Spring's Jedis driver in pipelines and transactions";
  static final ExpectedMember PIPELINE_RESULTS =
      field(DATA + "connection.jedis.JedisConnection", "pipelinedResults", BATCHES);
  static final ExpectedMember TRANSACTION_RESULTS =
      field(DATA + "connection.jedis.JedisConnection", "txResults", BATCHES);
  static final ExpectedMember NEW_RESULT =
      constructor(
          DATA + "connection.jedis.JedisResult",
          List.of(Response.class, Supplier.class, boolean.class, Converter.class),
          BATCHES);

  static final ExpectedMember SCRIPT_EXECUTOR =
      field(
          DATA + "core.RedisTemplate",
          "scriptExecutor",
          "a script's text reply is not converted to its declared type Long");

  /** Spring Data has this option since 4.0. */
  static final ExpectedMember MIN_IDLE_TIME =
      method(
          DATA + "connection.RedisStreamCommands$XPendingOptions",
          "getMinIdleTime",
          0,
          "XPENDING rejects a count above Integer.MAX_VALUE");

  static final ExpectedMember EVICT =
      method(
          DATA + "cache.RedisCacheWriter",
          "evict|remove",
          2,
          "a cache keeps its old entry if a queued put is dropped");

  private static final String CONTAINER = DATA + "listener.RedisMessageListenerContainer";
  private static final String THREADS =
      "a listener container's subscription occupies a thread of its task executor unless you call setSubscriptionExecutor";
  static final ExpectedMember SUBSCRIPTION_EXECUTOR =
      field(CONTAINER, "subscriptionExecutor", THREADS);
  static final ExpectedMember TASK_EXECUTOR = field(CONTAINER, "taskExecutor", THREADS);

  private static final String CONTEXT =
      "a listener container's subscription does not run in the context of its executor's TaskDecorator";
  static final ExpectedMember SIMPLE_DECORATOR =
      field("org.springframework.core.task.SimpleAsyncTaskExecutor", "taskDecorator", CONTEXT);
  static final ExpectedMember POOL_DECORATOR =
      field(
          "org.springframework.scheduling.concurrent.ThreadPoolTaskExecutor",
          "taskDecorator",
          CONTEXT);

  static final ExpectedMember SESSION_FACTORY =
      method(
          SessionAutoConfiguration.CONFIGURATION,
          "setRedisConnectionFactory",
          2,
          "Spring Session can read from a replica and miss a new session, unless read-from is master");

  private static final String EVENTS =
      "reactive indexed sessions receive the keyspace events of database 0 only";
  static final ExpectedMember SESSION_OPERATIONS =
      method(ReactiveSessionDatabase.REPOSITORY, "getSessionRedisOperations", 0, EVENTS);
  static final ExpectedMember SESSION_DATABASE =
      method(ReactiveSessionDatabase.REPOSITORY, "setDatabase", 1, EVENTS);

  private static final boolean BOOT_4 = Reflective.type(SpringDataDetails.BOOT_4).isPresent();
  private static final String DETAILS =
      BOOT_4 ? SpringDataDetails.BOOT_4 : SpringDataDetails.BOOT_3;
  private static final String SERVER = DETAILS + "$Standalone";
  private static final String LOGIN =
      "the client ignores the credentials of spring.data.redis and of service connections";
  static final ExpectedMember USERNAME = method(DETAILS, "getUsername", 0, LOGIN);
  static final ExpectedMember PASSWORD = method(DETAILS, "getPassword", 0, LOGIN);

  private static final String ADDRESS =
      "the client ignores the address and the database of service connections";
  static final ExpectedMember STANDALONE = method(DETAILS, "getStandalone", 0, ADDRESS);
  static final ExpectedMember HOST = method(SERVER, "getHost", 0, ADDRESS);
  static final ExpectedMember PORT = method(SERVER, "getPort", 0, ADDRESS);
  static final ExpectedMember DATABASE = method(SERVER, "getDatabase", 0, ADDRESS);
  static final ExpectedMember SSL_BUNDLE =
      method(
          BOOT_4 ? DETAILS : SERVER,
          "getSslBundle",
          0,
          "the client ignores spring.data.redis.ssl, and uses TLS only with jedis-failover.tls");

  static final ExpectedMember ENVIRONMENT_PREFIX =
      method(
          GivenProperty.PREFIXED_SOURCE,
          "getPrefix",
          0,
          "the checks of environment variables ignore the application's environmentPrefix");

  static final ExpectedMember LETTUCE_CONFIGURATION =
      field(
          DATA + "connection.lettuce.LettuceConnectionFactory",
          "configuration",
          "no warning names a Lettuce factory with fixed replicas, which follows no failover");

  private static final String REDISSON =
      "no warning names a Redisson client with a fixed address, which follows no failover";
  private static final String CONFIG = "org.redisson.config.";
  static final ExpectedMember REDISSON_OF_FACTORY =
      field(FixedAddresses.REDISSON_FACTORY, "redisson", REDISSON);
  static final ExpectedMember REDISSON_CONFIG =
      method(FixedAddresses.REDISSON, "getConfig", 0, REDISSON);
  static final ExpectedMember SINGLE_SERVER =
      method(CONFIG + "Config", "getSingleServerConfig", 0, REDISSON);
  static final ExpectedMember SINGLE_ADDRESS =
      method(CONFIG + "SingleServerConfig", "getAddress", 0, REDISSON);
  static final ExpectedMember FIXED_SERVERS =
      method(CONFIG + "Config", "getMasterSlaveServersConfig", 0, REDISSON);
  static final ExpectedMember MASTER_ADDRESS =
      method(CONFIG + "MasterSlaveServersConfig", "getMasterAddress", 0, REDISSON);

  private SpringMembers() {}

  /** Boot 3 has the bundle in the details of the single server. */
  static boolean hasBundleInDetails() {
    return BOOT_4;
  }
}
