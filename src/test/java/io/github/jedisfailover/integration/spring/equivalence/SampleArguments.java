package io.github.jedisfailover.integration.spring.equivalence;

import java.lang.reflect.Method;
import java.lang.reflect.Parameter;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.springframework.data.domain.Range;
import org.springframework.data.geo.Circle;
import org.springframework.data.geo.Distance;
import org.springframework.data.geo.Metrics;
import org.springframework.data.geo.Point;
import org.springframework.data.redis.connection.BitFieldSubCommands;
import org.springframework.data.redis.connection.BitFieldSubCommands.BitFieldType;
import org.springframework.data.redis.connection.ExpirationOptions;
import org.springframework.data.redis.connection.Limit;
import org.springframework.data.redis.connection.RedisGeoCommands.GeoLocation;
import org.springframework.data.redis.connection.RedisGeoCommands.GeoRadiusCommandArgs;
import org.springframework.data.redis.connection.RedisGeoCommands.GeoSearchCommandArgs;
import org.springframework.data.redis.connection.RedisGeoCommands.GeoSearchStoreCommandArgs;
import org.springframework.data.redis.connection.RedisStreamCommands.XAddOptions;
import org.springframework.data.redis.connection.RedisStreamCommands.XClaimOptions;
import org.springframework.data.redis.connection.stream.Consumer;
import org.springframework.data.redis.connection.stream.MapRecord;
import org.springframework.data.redis.connection.stream.ReadOffset;
import org.springframework.data.redis.connection.stream.RecordId;
import org.springframework.data.redis.connection.stream.StreamOffset;
import org.springframework.data.redis.connection.stream.StreamReadOptions;
import org.springframework.data.redis.connection.zset.Weights;
import org.springframework.data.redis.core.BulkMapper;
import org.springframework.data.redis.core.ListOperations;
import org.springframework.data.redis.core.ScanOptions;
import org.springframework.data.redis.core.ZSetOperations.TypedTuple;
import org.springframework.data.redis.core.query.SortQueryBuilder;
import org.springframework.data.redis.core.types.Expiration;
import org.springframework.data.redis.domain.geo.BoundingBox;
import org.springframework.data.redis.domain.geo.GeoReference;
import org.springframework.data.redis.domain.geo.GeoShape;
import org.springframework.data.redis.serializer.RedisSerializer;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** Chooses values for the parameters of one method, by their types and names. */
final class SampleArguments {
  private static final Point CENTER = new Point(13.4, 52.5);
  private static final Distance RADIUS = new Distance(10, Metrics.KILOMETERS);
  private static final Duration HOUR = Duration.ofHours(1);

  private final String key;
  private final String other;
  private final Method method;
  private final boolean blocks;
  private boolean keyUsed;

  /**
   * @param type names the keys of the family's type
   * @param key is the value of the first parameter that takes a key
   */
  SampleArguments(String type, String key, Method method) {
    this.key = key;
    this.other = type + "2";
    this.method = method;
    this.blocks = type.matches("list|zset") && method.getName().matches(".*[pP]op.*|move");
  }

  /** Returns the values for each parameter. The first of each is the ordinary one. */
  List<List<Object>> all() {
    return Stream.of(method.getParameters()).map(this::values).toList();
  }

  private String nextKey() {
    String next = keyUsed ? other : key;
    keyUsed = true;
    return next;
  }

  private List<Object> values(Parameter parameter) {
    String name = parameter.getName();
    Class<?> raw = parameter.getType();
    String type = parameter.getParameterizedType().getTypeName().replaceAll("[\\w.]+[.$]", "");
    if (raw == TimeUnit.class) {
      return blocks ? of(TimeUnit.SECONDS) : of(TimeUnit.HOURS, TimeUnit.DAYS);
    }
    if (raw.isEnum()) {
      return of((Object[]) raw.getEnumConstants());
    }
    return switch (type) {
      case "K", "H" -> keyUsed ? of(other, "none") : of(nextKey());
      case "K[]" -> one(new Object[] {nextKey(), other});
      case "Collection<K>" -> keyUsed ? one(List.of(other)) : one(List.of(nextKey(), other));
      case "Object" -> name.equals("key") ? of(nextKey()) : of("a", "x");
      case "V", "M", "HK", "HV" -> of(name.equals("member2") ? "b" : "a", "x", "", null);
      case "V[]", "M[]", "HK[]", "Object[]" ->
          of(new Object[] {"a", "x"}, new Object[] {"x"}, new Object[0], new Object[] {"a", null});
      case "Collection<V>", "Collection<HK>" ->
          of(List.of("a", "x"), List.of(), Arrays.asList("a", null));
      case "Map<? extends K, ? extends V>" ->
          of(Map.of(nextKey(), "a"), Map.of(), Collections.singletonMap(key, null));
      case "Map<? extends HK, ? extends HV>" ->
          of(Map.of("a", "2"), Map.of(), Collections.singletonMap("a", null));
      case "String" -> name.matches("newOwner|value") ? of("two") : of("group", "unknown");
      case "boolean" -> of(true, false);
      case "int" -> of(0);
      case "long" -> longs(name);
      case "double" -> doubles(name);
      case "byte[]" -> one(new byte[] {1});
      case "Duration" -> durations(name);
      case "Instant" -> of(Instant.now().plus(HOUR), Instant.EPOCH);
      case "Date" -> of(Date.from(Instant.now().plus(HOUR)));
      case "Expiration" -> of(Expiration.from(HOUR), Expiration.persistent(), Expiration.keepTtl());
      case "ExpirationOptions" ->
          of(ExpirationOptions.none(), ExpirationOptions.builder().xx().build());
      case "ScanOptions" ->
          of(
              ScanOptions.NONE,
              ScanOptions.scanOptions().count(Long.MAX_VALUE).match("*a*").build(),
              ScanOptions.scanOptions().match("*a*").count(1).build());
      case "Limit" ->
          of(
              Limit.unlimited(),
              Limit.limit().count(1),
              Limit.limit().offset(1).count(1),
              Limit.limit().offset(1));
      case "Range<? extends Number>" ->
          of(Range.closed(1, 2), Range.open(1.0, 3.5), Range.unbounded());
      case "Range<String>", "Range<?>" -> ranges();
      default -> ofFamily(type, raw);
    };
  }

  private List<Object> longs(String name) {
    return switch (name) {
      case "start", "index", "offset" -> of(0L, 1L, 20L);
      case "end" -> of(1L, -1L);
      case "timeout", "timeToLive" -> blocks ? of(1L) : of(1L, 36500L, 0L);
      // A random choice with repetitions would return that many elements.
      default ->
          method.getName().startsWith("random") ? of(2L, 0L) : of(2L, 0L, -1L, Long.MAX_VALUE);
    };
  }

  private static List<Object> doubles(String name) {
    return switch (name) {
      case "min" -> of(1.0, Double.NEGATIVE_INFINITY);
      case "max" -> of(2.0, Double.POSITIVE_INFINITY, Double.MAX_VALUE);
      case "radius" -> of(5000.0);
      default -> of(1.5, 1e21, Double.POSITIVE_INFINITY);
    };
  }

  private List<Object> durations(String name) {
    if (name.equals("minIdleTime")) {
      return of(Duration.ZERO, HOUR);
    }
    return blocks
        ? of(Duration.ofMillis(10))
        : of(HOUR, HOUR.plusMillis(1), Duration.ofDays(36500), Duration.ZERO);
  }

  private List<Object> ranges() {
    return other.startsWith("stream")
        ? of(Range.unbounded(), Range.closed("1-1", "3-1"), Range.open("1-1", "4-1"))
        : of(Range.unbounded(), Range.closed("a", "b"), Range.open("a", "c"));
  }

  private List<Object> ofFamily(String type, Class<?> raw) {
    return switch (type.replaceAll("<.*>", "")) {
      case "BitFieldSubCommands" ->
          of(
              BitFieldSubCommands.create()
                  .get(BitFieldType.UINT_8)
                  .valueAt(0)
                  .incr(BitFieldType.INT_8)
                  .valueAt(8)
                  .by(1));
      case "MoveFrom" -> of(ListOperations.MoveFrom.fromHead(nextKey()));
      case "MoveTo" -> of(ListOperations.MoveTo.toTail(other));
      case "Set" ->
          of(
              Set.of(TypedTuple.of("a", 7.0), TypedTuple.of("x", 8.0)),
              Set.of(),
              Set.of(TypedTuple.of(null, 7.0)));
      case "Weights" -> of(Weights.of(2, 3));
      case "Range" -> of(invoke(raw, "unbounded"));
      case "SortQuery" ->
          of(SortQueryBuilder.sort(nextKey()).alphabetical(true).limit(0, 3).get("#").build());
      case "BulkMapper" -> of((BulkMapper<Object, Object>) Object::toString);
      case "RedisSerializer" -> of(RedisSerializer.string());
      case "Consumer" ->
          raw == Consumer.class
              ? of(Consumer.from("group", "one"), Consumer.from("unknown", "one"))
              : specifications();
      case "Point" -> of(CENTER);
      case "Circle" -> of(new Circle(CENTER, RADIUS));
      case "Distance" -> of(RADIUS);
      case "Metric" -> of(Metrics.KILOMETERS, Metrics.MILES);
      case "BoundingBox" -> of(new BoundingBox(RADIUS, RADIUS));
      case "GeoShape" ->
          of(GeoShape.byRadius(RADIUS), GeoShape.byBox(new BoundingBox(RADIUS, RADIUS)));
      case "GeoReference" ->
          of(
              GeoReference.fromCoordinate(CENTER),
              GeoReference.fromMember("a"),
              GeoReference.fromMember("ANY"));
      case "GeoLocation" -> of(new GeoLocation<>("x", CENTER));
      case "Iterable" -> one(List.of(new GeoLocation<>("x", CENTER)));
      case "Map" -> of(Map.of("x", CENTER));
      case "GeoRadiusCommandArgs" ->
          of(
              GeoRadiusCommandArgs.newGeoRadiusArgs()
                  .includeDistance()
                  .includeCoordinates()
                  .sortAscending()
                  .limit(3),
              GeoRadiusCommandArgs.newGeoRadiusArgs());
      case "GeoSearchCommandArgs" ->
          of(
              GeoSearchCommandArgs.newGeoSearchArgs().includeDistance().sortAscending().limit(3),
              GeoSearchCommandArgs.newGeoSearchArgs()
                  .includeCoordinates()
                  .sortDescending()
                  .limit(3),
              GeoSearchCommandArgs.newGeoSearchArgs().limit(3),
              GeoSearchCommandArgs.newGeoSearchArgs().limit(3, true));
      case "GeoSearchStoreCommandArgs" ->
          of(
              GeoSearchStoreCommandArgs.newGeoSearchStoreArgs().sortAscending().limit(3),
              GeoSearchStoreCommandArgs.newGeoSearchStoreArgs().storeDistance().limit(3),
              GeoSearchStoreCommandArgs.newGeoSearchStoreArgs().limit(3, true));
      default -> ofStreams(type, raw);
    };
  }

  private List<Object> ofStreams(String type, Class<?> raw) {
    return switch (type.replaceAll("<.*>", "")) {
      case "Class" -> of(String.class);
      case "String[]" -> one(new String[] {"1-1", "9-9"});
      case "RecordId[]" ->
          of(new RecordId[] {RecordId.of("1-1")}, new RecordId[] {RecordId.of("2-1")});
      case "Record", "MapRecord" ->
          of(
              MapRecord.create(nextKey(), Map.of("a", "b")).withId(RecordId.of("9-1")),
              MapRecord.create(key, Map.of("a", "b")).withId(RecordId.of("1-1")),
              MapRecord.create(key, Map.of("a", "b")),
              MapRecord.create(key, Collections.singletonMap("a", null))
                  .withId(RecordId.of("9-1")));
      case "ReadOffset" -> of(ReadOffset.from("0"), ReadOffset.latest());
      case "StreamOffset[]" ->
          of(
              new StreamOffset<?>[] {StreamOffset.fromStart(nextKey())},
              new StreamOffset<?>[] {StreamOffset.create(key, ReadOffset.lastConsumed())},
              new StreamOffset<?>[] {StreamOffset.latest(key)});
      case "StreamReadOptions" ->
          of(
              StreamReadOptions.empty(),
              StreamReadOptions.empty().count(Long.MAX_VALUE),
              StreamReadOptions.empty().count(1).autoAcknowledge(),
              StreamReadOptions.empty().block(Duration.ofMillis(10)));
      case "XAddOptions" -> of(XAddOptions.maxlen(2), XAddOptions.makeNoStream());
      case "XClaimOptions" ->
          of(
              XClaimOptions.minIdleMs(0).ids("1-1", "2-1"),
              XClaimOptions.minIdleMs(0).ids("3-1").force());
      case "XDelOptions" -> of(invoke(raw, "defaults"));
      case "XTrimOptions" ->
          of(invoke(raw, "trim", invoke(sibling(raw, "TrimOptions"), "maxLen", 2L)));
      default -> throw new AssertionError("Add a sample of " + type + " for " + method);
    };
  }

  /** Spring Data 4.1 configures some commands with a callback. */
  private static List<Object> specifications() {
    return of((java.util.function.Consumer<Object>) specification -> {});
  }

  private static Class<?> sibling(Class<?> type, String name) {
    return ClassUtils.resolveClassName(type.getEnclosingClass().getName() + "$" + name, null);
  }

  /** Calls a factory of a type that some versions of Spring Data lack. */
  private static Object invoke(Class<?> type, String factory, Object... arguments) {
    return ReflectionUtils.invokeMethod(
        ReflectionUtils.findMethod(type, factory, (Class<?>[]) null), null, arguments);
  }

  private static List<Object> of(Object... values) {
    return Arrays.asList(values);
  }

  private static List<Object> one(Object value) {
    return new ArrayList<>(Set.of(value));
  }
}
