package io.github.jedisfailover.internal.client.cache;

import io.github.jedisfailover.internal.base.runtime.Log;
import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.base.runtime.WarnPace;
import io.github.jedisfailover.internal.base.text.ServerError;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.util.KeyValue;

/** Sends the read of a miss, together with a {@code PTTL} for each key, and stores its reply. */
@NullMarked
final class MissLoader {
  private static final Log log = Log.of(MissLoader.class);

  private static final long NO_TTL_NANOS = Long.MAX_VALUE / 4;

  private static final Set<ServerError> TRANSIENT =
      EnumSet.of(ServerError.BUSY, ServerError.LOADING);

  private final String client;
  private final EntryStore store;
  private final MonotonicClock clock;

  private final FieldTtls fieldTtls;
  private final WarnPace warnings = new WarnPace();

  MissLoader(String client, EntryStore store, MonotonicClock clock, long maxStalenessNanos) {
    fieldTtls = new FieldTtls(client, store, clock, maxStalenessNanos);
    this.client = client;
    this.store = store;
    this.clock = clock;
  }

  /**
   * Redis invalidates an expired key only when it deletes it, which can be much later. The TTLs
   * come first, because a key that expired just after the read would otherwise show none.
   */
  void send(TrackingSession session, Entry load) {
    try {
      List<CommandArguments> commands = new ArrayList<>(load.keys.size() + 1);
      load.keys.forEach(key -> commands.add(new CommandArguments(Command.PTTL).add(key.array())));
      FieldTtls.Query fields =
          session.hasFieldTtls ? fieldTtls.query(session.reads, load).orElse(null) : null;
      if (fields != null) {
        fields.addTo(commands);
      }
      commands.add(load.command.getArguments());
      session.reads.send(
          commands,
          Objects.requireNonNull(load.pending),
          replies -> {
            CachedReply reply = reply(load, replies, fields);
            store.finish(load, reply);
            return reply;
          });
    } catch (RuntimeException | Error e) {
      store.finish(load, null); // Later callers would otherwise wait for this entry.
      Objects.requireNonNull(load.pending).complete(null);
      throw e;
    }
  }

  /** After an error, the caller repeats the read at a node, where the usual rules apply to it. */
  private @Nullable CachedReply reply(
      Entry load, List<@Nullable Object> replies, FieldTtls.@Nullable Query fields) {
    if (replies.isEmpty() || hasError(replies.get(replies.size() - 1))) {
      return null;
    }
    long lifetime = NO_TTL_NANOS;
    for (Object ttl : replies.subList(0, load.keys.size())) {
      if (!(ttl instanceof Long millis)) {
        if (ttl instanceof JedisDataException e
            && !TRANSIENT.contains(ServerError.of(e))
            && warnings.due()) {
          log.warn(
              "[{}] Replies are not cached, because the master rejects PTTL: {}",
              client,
              String.valueOf(e.getMessage()));
        }
        return null;
      } else if (millis >= 0) {
        lifetime = Math.min(lifetime, TimeUnit.MILLISECONDS.toNanos(millis));
      }
    }
    CachedReply reply =
        new CachedReply(
            replies.get(replies.size() - 1),
            store.maxReplyBytes(load),
            clock.nanos(),
            load.sentAt + lifetime);
    if (fields != null && reply.isShared()) {
      fields.limit(reply, lifetime, replies);
    }
    return reply;
  }

  static boolean hasError(@Nullable Object reply) {
    return reply instanceof JedisDataException
        || reply instanceof KeyValue<?, ?> pair
            && (hasError(pair.getKey()) || hasError(pair.getValue()))
        || reply instanceof List<?> parts && parts.stream().anyMatch(MissLoader::hasError);
  }
}
