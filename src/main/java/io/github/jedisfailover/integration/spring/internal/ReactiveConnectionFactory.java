package io.github.jedisfailover.integration.spring.internal;

import io.github.jedisfailover.RedisFailoverClient;
import io.lettuce.core.AbstractRedisClient;
import io.lettuce.core.RedisURI;
import io.lettuce.core.api.StatefulConnection;
import io.lettuce.core.codec.ByteArrayCodec;
import io.lettuce.core.codec.RedisCodec;
import io.lettuce.core.resource.ClientResources;
import io.lettuce.core.resource.Delay;
import io.lettuce.core.resource.SocketAddressResolver;
import io.netty.resolver.NoopAddressResolverGroup;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.context.SmartLifecycle;
import org.springframework.dao.DataAccessException;
import org.springframework.data.redis.connection.ReactiveRedisClusterConnection;
import org.springframework.data.redis.connection.ReactiveRedisConnection;
import org.springframework.data.redis.connection.ReactiveRedisConnectionFactory;
import org.springframework.data.redis.connection.RedisStandaloneConfiguration;
import org.springframework.data.redis.connection.lettuce.LettuceClientConfiguration;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionProvider;
import org.springframework.util.StringUtils;

/**
 * Provides Lettuce's connections to the client's master. It hides Spring's factory, because Spring
 * would use a {@code RedisConnectionFactory} for blocking calls and cache writes too.
 */
@NullMarked
public class ReactiveConnectionFactory
    implements ReactiveRedisConnectionFactory, SmartLifecycle, DisposableBean {
  private final MasterChannels channels;
  private final ClientResources resources;
  private final LettuceConnectionFactory lettuce;

  /**
   * @param check throws if Lettuce cannot serve a client that a refresh has created
   */
  public ReactiveConnectionFactory(
      RedisFailoverClient client,
      Consumer<RedisFailoverClient> check,
      Duration commandTimeout,
      BeanFactory beans) {
    LettuceClientConfiguration.LettuceClientConfigurationBuilder settings =
        LettuceClientConfiguration.builder();
    settings.commandTimeout(commandTimeout);
    ClientResources boot = beans.getBeanProvider(ClientResources.class).getIfUnique();
    channels = new MasterChannels(client, check);
    resources = resources(channels, boot);
    Optional.ofNullable(channels.config().getClientName())
        .filter(StringUtils::hasText)
        .ifPresent(settings::clientName);
    RedisStandaloneConfiguration server = new RedisStandaloneConfiguration("master.invalid");
    server.setDatabase(client.database());
    lettuce = new NonBlockingFactory(server, settings.clientResources(resources).build());
    lettuce.start();
  }

  /**
   * @param boot the resources in which Boot has configured Lettuce's metrics and tracing
   */
  private static ClientResources resources(
      MasterChannels channels, @Nullable ClientResources boot) {
    ClientResources.Builder builder =
        ClientResources.builder()
            .nettyCustomizer(channels)
            .addressResolverGroup(NoopAddressResolverGroup.INSTANCE)
            .socketAddressResolver(
                new SocketAddressResolver() {
                  @Override
                  public SocketAddress resolve(RedisURI ignored) {
                    return new MasterPlaceholder();
                  }
                })
            .reconnectDelay(
                Delay.exponential(Duration.ZERO, Duration.ofSeconds(1), 2, TimeUnit.MILLISECONDS));
    if (boot != null) {
      builder.tracing(boot.tracing()).commandLatencyRecorder(boot.commandLatencyRecorder());
    }
    return builder.build();
  }

  public int database() {
    return lettuce.getDatabase();
  }

  @Override
  public ReactiveRedisConnection getReactiveConnection() {
    return FilteredReactiveConnection.of(
        ((ReactiveRedisConnectionFactory) lettuce).getReactiveConnection());
  }

  @Override
  public ReactiveRedisClusterConnection getReactiveClusterConnection() {
    return ((ReactiveRedisConnectionFactory) lettuce).getReactiveClusterConnection();
  }

  @Override
  public @Nullable DataAccessException translateExceptionIfPossible(RuntimeException failure) {
    return lettuce.translateExceptionIfPossible(failure);
  }

  @Override
  public void start() {
    lettuce.start();
  }

  @Override
  public void stop() {
    lettuce.stop();
  }

  @Override
  public boolean isRunning() {
    return lettuce.isRunning();
  }

  @Override
  public int getPhase() {
    return lettuce.getPhase();
  }

  @Override
  public void destroy() {
    lettuce.destroy();
    channels.close();
    resources.shutdown(0, 2, TimeUnit.SECONDS).awaitUninterruptibly(5, TimeUnit.SECONDS);
  }

  /** Spring's own factory blocks the calling thread until the shared connection is open. */
  private final class NonBlockingFactory extends LettuceConnectionFactory {
    private volatile @Nullable LettuceConnections connections;

    NonBlockingFactory(RedisStandaloneConfiguration server, LettuceClientConfiguration settings) {
      super(server, settings);
    }

    /**
     * Spring calls this method at each start, once for blocking and once for reactive connections.
     */
    @Override
    protected LettuceConnectionProvider doCreateConnectionProvider(
        AbstractRedisClient client, RedisCodec<?, ?> codec) {
      LettuceConnectionProvider provider = super.doCreateConnectionProvider(client, codec);
      if (codec instanceof ByteArrayCodec) {
        return provider;
      }
      LettuceConnections reactive =
          new LettuceConnections(
              provider, channels.master(), getClientConfiguration().getCommandTimeout());
      connections = reactive;
      return reactive;
    }

    @Override
    protected StatefulConnection<ByteBuffer, ByteBuffer> getSharedReactiveConnection() {
      return Objects.requireNonNull(connections).shared();
    }
  }

  /** Appears in Lettuce's messages. {@link MasterChannel} replaces it with the real address. */
  private static final class MasterPlaceholder extends SocketAddress {
    private static final long serialVersionUID = 1L;

    @Override
    public String toString() {
      return "the Redis master";
    }
  }
}
