package io.github.jedisfailover.integration.spring;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.RoutedJedis;
import io.github.jedisfailover.config.ReadFrom;
import io.github.jedisfailover.integration.spring.internal.Proxies;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.data.redis.connection.RedisConnection;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import redis.clients.jedis.UnifiedJedis;

/**
 * Gives caches or sessions the connections of the factory bean, with another read policy. It calls
 * the bean for each connection, so that aspects and a replaced client take effect. It keeps working
 * after Spring has stopped the bean. Thread-safe.
 */
@NullMarked
final class DerivedFactory extends FailoverConnectionFactory {
  /** A proxy passes on only {@code getConnection()}, which has no parameter for the view. */
  private static final ThreadLocal<@Nullable DerivedFactory> CALLER = new ThreadLocal<>();

  private final RedisConnectionFactory bean;
  private final UnaryOperator<UnifiedJedis> policy;
  private volatile @Nullable View last;

  private record View(UnifiedJedis client, UnifiedJedis view) {}

  private DerivedFactory(
      RedisConnectionFactory bean,
      FailoverConnectionFactory first,
      UnaryOperator<UnifiedJedis> policy) {
    super(first.given());
    this.bean = bean;
    this.policy = policy;
    currentClient().ifPresent(this::view); // A view copies the client's key prefix as it is now.
  }

  /** Returns whether the bean is the library's factory, or a proxy of it. */
  static boolean isOurs(RedisConnectionFactory bean) {
    return behind(bean).isPresent();
  }

  /** Returns a factory that prefers the master, unless the client has a read policy of its own. */
  static RedisConnectionFactory preferringMaster(RedisConnectionFactory ours) {
    return of(
        ours,
        client ->
            client instanceof RedisFailoverClient own
                    && own.settings().readFrom().equals(ReadFrom.REPLICA_PREFERRED)
                ? own.reading(ReadFrom.MASTER_PREFERRED)
                : client);
  }

  /** Returns a factory that reads from the master if its client has views. */
  static RedisConnectionFactory atMaster(RedisConnectionFactory ours) {
    return of(
        ours, client -> client instanceof RoutedJedis own ? own.reading(ReadFrom.MASTER) : client);
  }

  private static DerivedFactory of(
      RedisConnectionFactory ours, UnaryOperator<UnifiedJedis> policy) {
    return new DerivedFactory(ours, behind(ours).orElseThrow(), policy);
  }

  private static Optional<FailoverConnectionFactory> behind(RedisConnectionFactory bean) {
    return Proxies.availableTarget(bean)
        .filter(FailoverConnectionFactory.class::isInstance)
        .map(FailoverConnectionFactory.class::cast);
  }

  /** Returns the factory for which this thread is getting a connection, if there is one. */
  static @Nullable DerivedFactory caller() {
    return CALLER.get();
  }

  @Override
  public RedisConnection getConnection() {
    DerivedFactory outer = CALLER.get();
    CALLER.set(this);
    try {
      return bean.getConnection();
    } finally {
      CALLER.set(outer);
    }
  }

  @Override
  public Compatibility getCompatibility() {
    return behind(bean)
        .map(FailoverConnectionFactory::getCompatibility)
        .orElse(Compatibility.JEDIS);
  }

  UnifiedJedis view(UnifiedJedis client) {
    View known = last;
    if (known == null || !known.client().equals(client)) {
      known = new View(client, policy.apply(client));
      last = known;
    }
    return known.view();
  }

  @Override
  Optional<UnifiedJedis> currentClient() {
    return behind(bean).flatMap(FailoverConnectionFactory::currentClient);
  }
}
