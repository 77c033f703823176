package io.github.jedisfailover.integration.spring.internal;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.internal.base.jedis.AdmittedMaster;
import io.github.jedisfailover.internal.base.jedis.ClientAccess;
import io.github.jedisfailover.topology.TopologySnapshot;
import io.lettuce.core.resource.NettyCustomizer;
import io.netty.channel.Channel;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;
import redis.clients.authentication.core.Token;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.authentication.AuthXManager;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Finds the master for Lettuce's channels, and closes them when the client no longer uses it.
 * Thread-safe.
 */
@NullMarked
final class MasterChannels implements NettyCustomizer, AutoCloseable {
  /** The pools can reject a process without a new topology. */
  private static final Duration CHECK_INTERVAL = Duration.ofMillis(250);

  private final RedisFailoverClient bean;
  private final Consumer<RedisFailoverClient> check;
  private final Scheduler connector = blockingThread("ha-reactive-connector");
  private final Scheduler watcher = blockingThread("ha-reactive-watcher");
  private final Set<MasterChannel> channels = ConcurrentHashMap.newKeySet();
  private final Consumer<Token> onNewToken =
      token -> channels.forEach(channel -> channel.renew(token));
  private final Mono<AdmittedMaster> master;
  private volatile ClientAccess client;
  private volatile @Nullable AdmittedMaster known;

  MasterChannels(RedisFailoverClient bean, Consumer<RedisFailoverClient> check) {
    this.bean = bean;
    this.check = check;
    client = ClientAccess.of((RedisFailoverClient) Proxies.target(bean)).orElseThrow();
    // Concurrent subscribers share one search.
    master = Mono.fromCallable(this::awaitMaster).subscribeOn(connector).cache(Duration.ZERO);
    tokens().ifPresent(tokens -> tokens.addPostAuthenticationHook(onNewToken));
    watcher.schedule(this::watch);
  }

  /** The application's own tasks could occupy all threads of Reactor's shared scheduler. */
  private static Scheduler blockingThread(String name) {
    return Schedulers.newBoundedElastic(1, Integer.MAX_VALUE, name, 60, true);
  }

  JedisClientConfig config() {
    return client.clientConfig();
  }

  private Optional<AuthXManager> tokens() {
    return Optional.ofNullable(config().getAuthXManager());
  }

  /** Emits the master on a thread that may block, or fails after the client's call timeout. */
  Mono<AdmittedMaster> master() {
    return master.publishOn(connector);
  }

  private AdmittedMaster awaitMaster() {
    AdmittedMaster found = known;
    if (found == null || !found.isCurrent()) {
      if (client.isClosed() && Proxies.isDynamic(bean)) {
        useSuccessor();
      }
      found = client.awaitMaster();
      known = found;
    }
    return found;
  }

  private void useSuccessor() {
    RedisFailoverClient next = (RedisFailoverClient) Proxies.target(bean);
    check.accept(next);
    if (next.database() != config().getDatabase()) {
      throw new JedisException(
          "Reactive connections cannot move from database %d to %d in a refresh. Restart the application"
              .formatted(config().getDatabase(), next.database()));
    }
    tokens().ifPresent(tokens -> tokens.removePostAuthenticationHook(onNewToken));
    client = ClientAccess.of(next).orElseThrow();
    tokens().ifPresent(tokens -> tokens.addPostAuthenticationHook(onNewToken));
  }

  /** Makes the client check the master again before the next channel connects. */
  void forgetMaster() {
    known = null;
  }

  @Override
  public void afterChannelInitialized(Channel channel) {
    MasterChannel handler = new MasterChannel(channel, this);
    channel.pipeline().addFirst(handler, new UnblockedReplyFilter(handler::abort));
    channel.pipeline().addLast(new WriteGate(handler::master, master()));
    channels.add(handler);
    channel.closeFuture().addListener(closed -> channels.remove(handler));
  }

  private void watch() {
    try {
      while ((!client.isClosed() || Proxies.isDynamic(bean)) && !watcher.isDisposed()) {
        try {
          ClientAccess watched = client;
          TopologySnapshot.Version seen = watched.topology().current().version();
          channels.stream().filter(MasterChannel::isOutdated).forEach(MasterChannel::abort);
          if (watched.isClosed()) {
            LockSupport.parkNanos(CHECK_INTERVAL.toNanos()); // A reconnection finds its successor.
          } else {
            watched.topology().awaitNewerThan(seen, CHECK_INTERVAL);
          }
        } catch (OutOfMemoryError e) {
          LockSupport.parkNanos(CHECK_INTERVAL.toNanos()); // The next round repeats the check.
        }
      }
    } catch (JedisException interrupted) {
      // Only close() interrupts this thread.
    } finally {
      channels.forEach(MasterChannel::abort);
    }
  }

  @Override
  public void close() {
    tokens().ifPresent(tokens -> tokens.removePostAuthenticationHook(onNewToken));
    watcher.dispose();
    connector.dispose();
  }
}
