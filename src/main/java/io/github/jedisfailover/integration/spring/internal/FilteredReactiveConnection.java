package io.github.jedisfailover.integration.spring.internal;

import io.github.jedisfailover.internal.base.jedis.MarkerFilter;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.data.redis.connection.ReactiveKeyCommands;
import org.springframework.data.redis.connection.ReactivePubSubCommands;
import org.springframework.data.redis.connection.ReactiveRedisConnection;
import org.springframework.data.redis.connection.ReactiveRedisConnection.MultiValueResponse;
import org.springframework.data.redis.connection.ReactiveSubscription;
import org.springframework.data.redis.connection.ReactiveSubscription.Message;
import org.springframework.data.redis.connection.ReactiveSubscription.PatternMessage;
import org.springframework.data.redis.core.ScanOptions;
import org.springframework.data.redis.util.ByteUtils;
import org.springframework.util.ReflectionUtils;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Applies the {@link MarkerFilter} to the keys and messages that Lettuce receives. */
@NullMarked
final class FilteredReactiveConnection {
  private FilteredReactiveConnection() {}

  /** Changes the result of a method. */
  @FunctionalInterface
  private interface Change {
    Object apply(String method, @Nullable Object firstArgument, Object result);
  }

  static ReactiveRedisConnection of(ReactiveRedisConnection connection) {
    return changed(
        ReactiveRedisConnection.class,
        connection,
        (method, argument, result) ->
            switch (method) {
              case "keyCommands" ->
                  changed(ReactiveKeyCommands.class, result, FilteredReactiveConnection::ofKeys);
              case "pubSubCommands" -> filtered(ReactivePubSubCommands.class, result);
              default -> result;
            });
  }

  private static <T> T changed(Class<T> type, Object target, Change change) {
    return InterfaceProxy.of(
        type,
        (proxy, method, arguments) -> {
          Object result = ReflectionUtils.invokeMethod(method, target, arguments);
          return result == null
              ? null
              : change.apply(method.getName(), arguments == null ? null : arguments[0], result);
        });
  }

  private static Object ofKeys(String method, @Nullable Object argument, Object result) {
    if ("scan".equals(method)) {
      byte[] pattern = argument instanceof ScanOptions options ? options.getBytePattern() : null;
      return MarkerFilter.isLiftedBy(pattern)
          ? result
          : ((Flux<?>) result).filter(key -> !MarkerFilter.isMarker(bytes(key)));
    }
    if (!"keys".equals(method)) {
      return result;
    }
    if (result instanceof Mono<?> keys) {
      return keys.map(list -> visible((List<?>) list, Objects.requireNonNull(argument)));
    }
    return ((Flux<?>) result)
        .cast(MultiValueResponse.class)
        .map(FilteredReactiveConnection::visible);
  }

  private static Object visible(MultiValueResponse<?, ?> keys) {
    Object pattern = keys.getInput();
    return new MultiValueResponse<>(
        pattern, visible(Objects.requireNonNull(keys.getOutput()), pattern));
  }

  private static List<?> visible(List<?> keys, Object pattern) {
    return MarkerFilter.isLiftedBy(bytes(pattern))
        ? keys
        : keys.stream()
            .filter(key -> !MarkerFilter.isMarker(bytes(key)))
            .collect(Collectors.toList());
  }

  private static <T> T filtered(Class<T> type, Object subscriber) {
    return changed(type, subscriber, (method, argument, result) -> ofPubSub(method, result));
  }

  private static Object ofPubSub(String method, Object result) {
    return switch (method) {
      case "createSubscription" ->
          ((Mono<?>) result)
              .map(subscription -> filtered(ReactiveSubscription.class, subscription));
      case "receive" -> ((Flux<?>) result).filter(message -> !isHidden((Message<?, ?>) message));
      default -> result;
    };
  }

  private static boolean isHidden(Message<?, ?> message) {
    byte[] channel = bytes(message.getChannel());
    return MarkerFilter.hidesEvent(
        channel,
        bytes(message.getMessage()),
        message instanceof PatternMessage<?, ?, ?> matched ? bytes(matched.getPattern()) : null);
  }

  private static byte[] bytes(Object buffer) {
    return ByteUtils.getBytes((ByteBuffer) buffer);
  }
}
