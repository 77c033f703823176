package io.github.jedisfailover.integration.spring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.dao.InvalidDataAccessApiUsageException;
import org.springframework.data.domain.Range;
import org.springframework.data.geo.Distance;
import org.springframework.data.geo.GeoResults;
import org.springframework.data.geo.Metrics;
import org.springframework.data.geo.Point;
import org.springframework.data.redis.RedisConnectionFailureException;
import org.springframework.data.redis.connection.RedisConnection;
import org.springframework.data.redis.connection.RedisGeoCommands.GeoSearchCommandArgs;
import org.springframework.data.redis.connection.RedisGeoCommands.GeoSearchStoreCommandArgs;
import org.springframework.data.redis.connection.ReturnType;
import org.springframework.data.redis.connection.stream.ByteRecord;
import org.springframework.data.redis.connection.stream.Consumer;
import org.springframework.data.redis.connection.stream.ReadOffset;
import org.springframework.data.redis.connection.stream.StreamOffset;
import org.springframework.data.redis.core.Cursor;
import org.springframework.data.redis.core.RedisTemplate;
import org.springframework.data.redis.core.ScanCursor;
import org.springframework.data.redis.core.ScanOptions;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.data.redis.core.script.RedisScript;
import org.springframework.data.redis.domain.geo.GeoReference;
import org.springframework.data.redis.domain.geo.GeoShape;
import org.springframework.data.redis.serializer.GenericToStringSerializer;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.RedisProtocol;
import redis.clients.jedis.UnifiedJedis;
import redis.clients.jedis.util.PrefixedKeyArgumentPreProcessor;

/** Covers the corrections of Spring's Jedis driver that need no setting. */
class DriverRulesIT {
  private static final GeoReference<byte[]> HERE = GeoReference.fromMember(bytes("ANY"));
  private static final GeoShape AROUND = GeoShape.byRadius(new Distance(20, Metrics.KILOMETERS));

  private final RedisServers servers = RedisServers.open();
  private final RedisNode node = servers.start();
  private RedisFailoverClient client;
  private FailoverConnectionFactory factory;
  private StringRedisTemplate template;

  /** The ways to send one command on a connection and get its result. */
  enum Way {
    ALONE,
    WATCHING,
    PIPELINED,
    TRANSACTION
  }

  @AfterEach
  void stop() {
    if (client != null) {
      client.close();
    }
    servers.close();
  }

  private void connect(RedisProtocol protocol) {
    client =
        RedisFailoverClient.builder()
            .nodes(node.address())
            .callTimeout(Duration.ofSeconds(3))
            .clientConfig(DefaultJedisClientConfig.builder().protocol(protocol).build())
            .build();
    factory = new FailoverConnectionFactory(client);
    template = new StringRedisTemplate(factory);
  }

  private void connect() {
    connect(RedisProtocol.RESP2);
  }

  private Object run(Way way, Function<RedisConnection, Object> command) {
    try (RedisConnection connection = factory.getConnection()) {
      switch (way) {
        case WATCHING -> connection.watch(bytes("watched"));
        case PIPELINED -> connection.openPipeline();
        case TRANSACTION -> connection.multi();
        default -> {}
      }
      Object result = command.apply(connection);
      return switch (way) {
        case PIPELINED -> single(connection.closePipeline());
        case TRANSACTION -> single(connection.exec());
        default -> result;
      };
    }
  }

  private static Object single(List<Object> results) {
    assertThat(results).hasSize(1);
    return results.get(0);
  }

  @ParameterizedTest
  @EnumSource(Way.class)
  void aLimitedSearchReturnsTheNearestPlaces(Way way) {
    connect();
    assertNearestPlaces(way);
    run(
        way,
        c ->
            c.geoCommands()
                .geoSearchStore(
                    bytes("nearest"),
                    bytes("places"),
                    HERE,
                    AROUND,
                    GeoSearchStoreCommandArgs.newGeoSearchStoreArgs().limit(3)));
    assertThat(template.opsForZSet().range("nearest", 0, -1)).containsOnly("ANY", "at 1", "at 2");
  }

  @ParameterizedTest
  @EnumSource(Way.class)
  void anEditedCommandKeepsTheKeyPrefix(Way way) {
    connect();
    client.setKeyArgumentPreProcessor(new PrefixedKeyArgumentPreProcessor("p:"));
    assertNearestPlaces(way);
    // Up to 4.0, Spring Data builds its commands without the client.
    String prefix =
        run(Way.ALONE, RedisConnection::getNativeConnection) instanceof UnifiedJedis ? "p:" : "";
    assertThat(node.command("EXISTS", prefix + "places")).isEqualTo(1L);
  }

  private void assertNearestPlaces(Way way) {
    template.opsForGeo().add("places", new Point(13.4, 52.5), "ANY");
    IntStream.rangeClosed(1, 60)
        .forEach(
            i ->
                template
                    .opsForGeo()
                    .add(
                        "places",
                        new Point(13.4 + i % 2 * -i / 1000.0, 52.5 + (i + 1) % 2 * i / 1640.0),
                        "at " + i));
    Function<GeoSearchCommandArgs, GeoResults<?>> search =
        options ->
            (GeoResults<?>)
                run(way, c -> c.geoCommands().geoSearch(bytes("places"), HERE, AROUND, options));

    assertThat(search.apply(nearestFirst().limit(3)).getContent())
        .extracting(place -> place.getDistance().getValue())
        .hasSize(3)
        .isEqualTo(
            search.apply(nearestFirst()).getContent().stream()
                .limit(3)
                .map(place -> place.getDistance().getValue())
                .toList());
  }

  private static GeoSearchCommandArgs nearestFirst() {
    return GeoSearchCommandArgs.newGeoSearchArgs().includeDistance().sortAscending();
  }

  @ParameterizedTest
  @EnumSource(Way.class)
  void commonServerCommandsCanBeQueued(Way way) {
    connect(RedisProtocol.RESP3);
    node.command("SET", "key", "value"); // A write of the client would add its marker key.

    assertThat(run(way, RedisConnection::ping)).isEqualTo("PONG");
    assertThat(run(way, c -> c.echo(bytes("hello")))).isEqualTo(bytes("hello"));
    assertThat(run(way, c -> c.publish(bytes("news"), bytes("a")))).isEqualTo(0L);
    assertThat(run(way, c -> c.serverCommands().dbSize())).isEqualTo(1L);
    long before = System.currentTimeMillis();
    assertThat((Long) run(way, c -> c.serverCommands().time()))
        .isBetween(before, System.currentTimeMillis());
    assertThat((Properties) run(way, c -> c.serverCommands().info()))
        .containsEntry("role", "master");
    assertThat((Properties) run(way, c -> c.serverCommands().info("cluster")))
        .containsKey("cluster_enabled")
        .doesNotContainKey("role");
  }

  @ParameterizedTest
  @EnumSource(RedisProtocol.class)
  @SuppressWarnings("unchecked") // Spring's methods have generic varargs.
  void aTrimmedPendingEntryIsAnEmptyRecord(RedisProtocol protocol) {
    connect(protocol);
    var consumer = Consumer.from("billing", "one");
    var streams = template.opsForStream();
    streams.createGroup("orders", "billing");
    IntStream.range(0, 3).forEach(i -> streams.add("orders", Map.of("n", "" + i)));
    streams.read(consumer, StreamOffset.create("orders", ReadOffset.lastConsumed()));
    streams.trim("orders", 2);

    for (Way way : Way.values()) {
      assertThat(
              (List<ByteRecord>)
                  run(
                      way,
                      c ->
                          c.streamCommands()
                              .xReadGroup(consumer, StreamOffset.fromStart(bytes("orders")))))
          .as(way.name())
          .extracting(entry -> entry.getValue().size())
          .containsExactly(0, 1, 1);
    }
    assertThat(streams.pending("orders", "billing", Range.unbounded(), Long.MAX_VALUE)).hasSize(3);
  }

  @Test
  void aScriptsReplyIsConvertedOnlyWhereTheCallWouldThrow() {
    connect();

    assertThat(run(Way.ALONE, eval("'5'", ReturnType.INTEGER))).isEqualTo(5L);
    assertThat(script("0", List.class)).isEqualTo(List.of(0L));
    assertThat(script("'true'", Boolean.class)).isEqualTo(true);
    assertThat(script("'OK'", Long.class)).isEqualTo("OK");
    assertThat(script("1", String.class)).isEqualTo(1L);
    assertThat(script("{'a', 'b'}", Object.class)).isEqualTo(List.of("a", "b"));
    for (Way way : List.of(Way.PIPELINED, Way.TRANSACTION)) {
      assertThat(run(way, eval("0", ReturnType.MULTI))).isEqualTo(List.of(0L));
      assertThat(run(way, eval("'5'", ReturnType.INTEGER))).isEqualTo(bytes("5"));
      assertThat(run(way, eval("nil", ReturnType.BOOLEAN))).isEqualTo(false);
    }
    assertThatThrownBy(() -> script("{err = 'ERR custom'}", Long.class))
        .isInstanceOf(InvalidDataAccessApiUsageException.class);
  }

  @Test
  void numericTextBecomesTheDeclaredNumber() {
    connect();
    RedisTemplate<String, Integer> numbers = new RedisTemplate<>();
    numbers.setConnectionFactory(factory);
    numbers.setValueSerializer(new GenericToStringSerializer<>(Integer.class));
    numbers.afterPropertiesSet();
    Function<Class<?>, Object> five =
        type -> numbers.execute(RedisScript.of("return '5'", type), List.of());

    assertThat(five.apply(Integer.class)).as("not a bean").isEqualTo(5);
    new ApplicationContextRunner()
        .withConfiguration(AutoConfigurations.of(SpringDataBeansAutoConfiguration.class))
        .withBean("numbers", RedisTemplate.class, () -> numbers)
        .withBean("strings", StringRedisTemplate.class, () -> template)
        .run(
            context -> {
              assertThat(five.apply(Integer.class)).isEqualTo(5);
              assertThat(five.apply(Long.class)).isEqualTo(5L);
              assertThat(five.apply(long.class)).isEqualTo(5L);
              assertThat(script("'5'", Long.class)).isEqualTo(5L);
              assertThat(script("'OK'", Long.class)).isEqualTo("OK");
            });
  }

  private Object script(String result, Class<?> type) {
    return template.execute(RedisScript.of("return " + result, type), List.of());
  }

  private static Function<RedisConnection, Object> eval(String result, ReturnType type) {
    return connection -> connection.scriptingCommands().eval(bytes("return " + result), type, 0);
  }

  @Test
  void cursorsThrowSpringsExceptions() {
    connect();
    node.command(
        "EVAL",
        "for i = 1, 1000 do local n = 'n' .. i redis.call('SET', n, 1) redis.call('HSET', 'h', n, 1)"
            + " redis.call('SADD', 's', n) redis.call('ZADD', 'z', 1, n) end",
        "0");
    assertThatThrownBy(() -> template.opsForHash().scan("s", ScanOptions.NONE))
        .isInstanceOf(InvalidDataAccessApiUsageException.class);
    List<Cursor<?>> cursors =
        Arrays.asList(
            template.scan(ScanOptions.NONE),
            template.opsForHash().scan("h", ScanOptions.NONE),
            template.opsForSet().scan("s", ScanOptions.NONE),
            factory.getConnection().zSetCommands().zScan(bytes("z"), ScanOptions.NONE));

    assertThat(cursors.get(3)).isInstanceOf(ScanCursor.class);
    node.kill();

    cursors.parallelStream()
        .forEach(
            cursor ->
                assertThatThrownBy(() -> cursor.stream().toList())
                    .isInstanceOf(RedisConnectionFailureException.class));
  }

  private static byte[] bytes(String text) {
    return text.getBytes(UTF_8);
  }
}
