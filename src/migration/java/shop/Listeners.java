package shop;

import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.EventListener;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.data.redis.connection.stream.Consumer;
import org.springframework.data.redis.connection.stream.ReadOffset;
import org.springframework.data.redis.connection.stream.StreamOffset;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.data.redis.listener.ChannelTopic;
import org.springframework.data.redis.listener.RedisMessageListenerContainer;
import org.springframework.data.redis.stream.StreamMessageListenerContainer;
import org.springframework.data.redis.stream.StreamMessageListenerContainer.StreamReadRequest;
import org.springframework.session.events.SessionDeletedEvent;

/**
 * Records messages, stream entries and session events. The containers have their default options.
 */
@Configuration(proxyBeanMethods = false)
class Listeners {
  final List<String> received = new CopyOnWriteArrayList<>();

  @Bean
  RedisMessageListenerContainer messages(RedisConnectionFactory factory) {
    RedisMessageListenerContainer container = new RedisMessageListenerContainer();
    container.setConnectionFactory(factory);
    container.addMessageListener(
        (message, pattern) -> received.add("message " + message), new ChannelTopic("news"));
    return container;
  }

  /** Each instance has its own consumer group, so that each must receive every entry. */
  @Bean(initMethod = "start")
  StreamMessageListenerContainer<?, ?> entries(
      RedisConnectionFactory factory, StringRedisTemplate redis) {
    String group = UUID.randomUUID().toString();
    redis.opsForStream().createGroup("jobs", group);
    var container = StreamMessageListenerContainer.create(factory);
    container.register(
        request(factory, group, false),
        entry -> {
          if (entry.getValue().get("text").startsWith("stall")) {
            pauseWrites(redis);
          }
          redis.opsForStream().acknowledge(group, entry);
          received.add("entry " + entry.getValue().get("text"));
        });
    redis.opsForStream().createGroup("jobs", group + "-auto");
    container.register(
        request(factory, group + "-auto", true),
        entry -> received.add("auto " + entry.getValue().get("text")));
    return container;
  }

  /**
   * By default, any error ends a listener, and this library must work with that. Lettuce fails a
   * read if Sentinel's {@code CLIENT KILL} resets its connection, so its listeners continue after
   * errors.
   */
  private static StreamReadRequest<String> request(
      RedisConnectionFactory factory, String group, boolean autoAck) {
    var request =
        StreamReadRequest.builder(StreamOffset.create("jobs", ReadOffset.lastConsumed()))
            .consumer(Consumer.from(group, "one"))
            .autoAcknowledge(autoAck);
    if (factory instanceof LettuceConnectionFactory) {
      request.cancelOnError(error -> false);
    }
    return request.build();
  }

  /** The pause is longer than Jedis' default socket timeout. */
  private static void pauseWrites(StringRedisTemplate redis) {
    byte[][] arguments = {"PAUSE".getBytes(), "2500".getBytes(), "WRITE".getBytes()};
    redis.execute(connection -> connection.execute("CLIENT", arguments), true);
  }

  @EventListener
  void deleted(SessionDeletedEvent event) {
    received.add("deleted " + event.getSessionId());
  }
}
