package io.github.jedisfailover.internal.client.cache;

import io.github.jedisfailover.internal.base.jedis.CommandHooks;
import io.github.jedisfailover.internal.base.runtime.Log;
import io.github.jedisfailover.internal.client.routing.CommandTraits;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.BuilderFactory;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.CommandObject;
import redis.clients.jedis.commands.ProtocolCommand;
import redis.clients.jedis.csc.Cacheable;
import redis.clients.jedis.csc.DefaultCacheable;
import redis.clients.jedis.util.SafeEncoder;

/**
 * Decides which reads are cached: those that the application's {@link Cacheable} accepts, if Redis
 * reports every change of their replies. Thread-safe.
 */
@NullMarked
final class CacheableReads {
  private static final Log log = Log.of(CacheableReads.class);

  private final String client;
  private final Cacheable wanted;
  private final Set<String> refused = ConcurrentHashMap.newKeySet();

  CacheableReads(String client, Cacheable wanted) {
    this.client = client;
    this.wanted = wanted;
  }

  /** Raw commands are excluded, because the keys that they declare need not be their real keys. */
  boolean contain(CommandObject<?> read) {
    CommandArguments arguments = read.getArguments();
    return read.getBuilder() != BuilderFactory.RAW_OBJECT
        && !CommandHooks.mayBeIn(read)
        && allows(arguments.getCommand(), arguments.getKeys());
  }

  boolean allows(ProtocolCommand command, List<Object> keys) {
    if (!CommandTraits.isTrackable(command) || keys.isEmpty()) {
      warnIfWanted(command, keys);
      return false;
    }
    return wanted.isCacheable(command, keys);
  }

  private void warnIfWanted(ProtocolCommand command, List<Object> keys) {
    if (wanted.getClass() != DefaultCacheable.class
        && wanted.isCacheable(command, keys)
        && refused.add(SafeEncoder.encode(command.getRaw()))) {
      log.warn(
          "[{}] {} is not cached although the Cacheable accepts it, because its reply can change without an invalidation",
          client,
          SafeEncoder.encode(command.getRaw()));
    }
  }
}
