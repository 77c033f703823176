package io.github.jedisfailover.internal.client.cache;

import io.github.jedisfailover.internal.base.runtime.Log;
import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.base.runtime.WarnPace;
import io.github.jedisfailover.internal.base.text.ServerError;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.args.Rawable;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.util.KeyValue;
import redis.clients.jedis.util.SafeEncoder;

/**
 * Ends an entry with the TTLs of the hash fields in its reply. A server hides an expired field at
 * once, but sends the invalidation only when it deletes the field. {@code HLEN} and {@code EXISTS}
 * count the field until then, so they need no limit. Thread-safe.
 */
@NullMarked
final class FieldTtls {
  private static final Log log = Log.of(FieldTtls.class);

  /** One {@code HPTTL} names about this many bytes of fields, so that it delays no other miss. */
  private static final int BATCH_BYTES = 16 << 10;

  /** Up to this many fields, {@code HPTTL} costs no more than a check that could avoid it. */
  private static final int FEW_FIELDS = 16;

  private static final CommandArguments KEYSPACE =
      new CommandArguments(Command.INFO).add("keyspace");

  private static final int FIELD_FRAME_BYTES = 16;
  private static final long NO_TTL = -1;

  /** Each rejected command counts in the server's ACL log, so it is not retried sooner. */
  private static final long RETRY_NANOS = TimeUnit.MINUTES.toNanos(1);

  private final String client;
  private final EntryStore store;
  private final MonotonicClock clock;
  private final long maxStalenessNanos;
  private final Map<Command, Long> rejectedAt = new ConcurrentHashMap<>();
  private final WarnPace warnings = new WarnPace();

  FieldTtls(String client, EntryStore store, MonotonicClock clock, long maxStalenessNanos) {
    this.client = client;
    this.store = store;
    this.clock = clock;
    this.maxStalenessNanos = maxStalenessNanos;
  }

  /** A server checks the name and the number of arguments first, so this needs no permission. */
  static boolean areSupported(PipelinedConnection connection) {
    return !(connection.call(new CommandArguments(Command.HPTTL))
            instanceof JedisDataException error
        && ServerError.of(error) == ServerError.UNKNOWN_COMMAND);
  }

  /** Returns no query if the read's reply does not change when a field expires. */
  Optional<Query> query(PipelinedConnection connection, Entry load) {
    byte[] raw = load.command.getArguments().getCommand().getRaw();
    if (Character.toUpperCase(raw[0]) != 'H') {
      return Optional.empty();
    }
    String name = SafeEncoder.encode(raw).toUpperCase(Locale.ROOT);
    return switch (name) {
      case "HGET", "HMGET", "HEXISTS", "HSTRLEN", "HGETALL", "HKEYS", "HVALS" ->
          Optional.of(new Query(connection, load, name, 2));
      case "HEXPIRETIME", "HPEXPIRETIME" -> Optional.of(new Query(connection, load, name, 4));
      default -> Optional.empty();
    };
  }

  private boolean isAllowed(Command command) {
    Long at = rejectedAt.get(command);
    return at == null || clock.nanos() - at > RETRY_NANOS;
  }

  /** Returns the reply of a check that only saves work, so that its rejection needs no warning. */
  private @Nullable Object optional(Command command, @Nullable Object reply) {
    if (reply instanceof JedisDataException e
        && (ServerError.of(e) == ServerError.NOPERM
            || ServerError.of(e) == ServerError.UNKNOWN_COMMAND)) {
      rejectedAt.put(command, clock.nanos());
    }
    return reply;
  }

  /** Returns the elements of a reply, or null for an error. */
  private @Nullable List<?> elements(Command command, @Nullable Object reply) {
    if (reply instanceof JedisDataException e && ServerError.of(e) == ServerError.NOPERM) {
      rejectedAt.put(command, clock.nanos());
      if (warnings.due()) {
        log.warn(
            "[{}] Hash fields are cached only for cache.maxStaleness, because the master rejects {}: {}",
            client,
            command,
            String.valueOf(e.getMessage()));
      }
    }
    return reply instanceof List<?> list ? list : null;
  }

  /**
   * Queries the TTLs for one entry. If the read names a few fields, {@code HPTTL} precedes it in
   * the same packet. For many fields that is the last resort, because the server scans a listpack
   * once for each. {@code INFO keyspace} then precedes the read, and usually shows that no field
   * can expire. If not, the encoding and the TTLs are queried after the reply, and no caller waits
   * for them. Until all TTLs are known, the entry lasts at most {@code maxStaleness}.
   *
   * <p>The steps need not be atomic. The server tracks the key from the miss's {@code PTTL} on, so
   * any change between them invalidates the entry. One thread at a time uses an instance.
   */
  final class Query {
    private final PipelinedConnection connection;
    private final Entry load;
    private final String name;
    private final List<byte[]> named = new ArrayList<>();
    private @Nullable Command ahead;

    /** Counts from when the read was sent. */
    private long lifetime;

    private Query(PipelinedConnection connection, Entry load, String name, int firstField) {
      this.connection = connection;
      this.load = load;
      this.name = name;
      int index = 0;
      for (Rawable argument : load.command.getArguments()) {
        if (index++ >= firstField) {
          named.add(argument.getRaw());
        }
      }
    }

    /** Adds the command that must directly precede the read, if there is one. */
    void addTo(List<CommandArguments> commands) {
      if (!named.isEmpty()
          && named.size() <= FEW_FIELDS
          && endOfBatch(named, 0) == named.size()
          && isAllowed(Command.HPTTL)) {
        ahead = Command.HPTTL;
        commands.add(ttlsOf(named));
      } else if (isAllowed(Command.INFO)) {
        ahead = Command.INFO;
        commands.add(KEYSPACE);
      }
    }

    /** Must be called before the reply is stored. */
    void limit(CachedReply reply, long keyLifetime, List<@Nullable Object> replies) {
      lifetime = keyLifetime;
      expire(reply, false);
      Object before = ahead == null ? null : replies.get(replies.size() - 2);
      if (ahead == Command.HPTTL) {
        List<?> ttls = elements(Command.HPTTL, before);
        if (ttls != null) {
          shorten(ttls, load.sentAt, false);
          expire(reply, true);
        }
      } else if (FieldTtlSigns.noneInServer(optional(Command.INFO, before))) {
        expire(reply, true);
      } else if (replies.get(replies.size() - 1) instanceof List<?> parts) {
        askEncoding(reply, fieldsIn(parts));
      }
    }

    private void askEncoding(CachedReply reply, List<?> fields) {
      if (fields.size() <= FEW_FIELDS || !isAllowed(Command.OBJECT)) {
        askFields(reply, fields);
        return;
      }
      CommandArguments encoding =
          new CommandArguments(Command.OBJECT).add("ENCODING").add(load.keys.get(0).array());
      followUp(
          reply,
          List.of(new CommandArguments(Command.HELLO), encoding),
          replies -> {
            if (FieldTtlSigns.noneInHash(
                replies.get(0), optional(Command.OBJECT, replies.get(1)))) {
              expire(reply, true);
            } else {
              askFields(reply, fields);
            }
          });
    }

    private void askFields(CachedReply reply, List<?> fields) {
      if (!name.equals("HVALS") || fields.isEmpty()) {
        ask(reply, fields, 0);
      } else if (isAllowed(Command.HKEYS) && isAllowed(Command.HPTTL)) {
        followUp(
            reply,
            List.of(onHash(Command.HKEYS)),
            replies -> {
              List<?> names = elements(Command.HKEYS, replies.get(0));
              if (names != null && names.size() == fields.size()) {
                ask(reply, names, 0);
              } else if (names != null) {
                reply.expireAt(load.sentAt); // A field has expired since the read.
              }
            });
      }
    }

    /** Returns the fields that exist according to the read's reply, or the values of HVALS. */
    private List<?> fieldsIn(List<?> parts) {
      List<Object> fields = new ArrayList<>();
      for (int i = 0; i < parts.size(); i++) {
        Object part = parts.get(i);
        if (part == null || part instanceof Long time && time < 0) {
          continue;
        }
        if (!named.isEmpty()) {
          fields.add(named.get(i));
        } else if (part instanceof KeyValue<?, ?> pair) {
          fields.add(pair.getKey());
        } else if (i % 2 == 0 || !name.equals("HGETALL")) {
          fields.add(part);
        }
      }
      return fields;
    }

    private void ask(CachedReply reply, List<?> fields, int from) {
      expire(reply, from == fields.size());
      if (from == fields.size() || !isAllowed(Command.HPTTL)) {
        return;
      }
      int to = endOfBatch(fields, from);
      long sentAt = clock.nanos();
      followUp(
          reply,
          List.of(ttlsOf(fields.subList(from, to))),
          replies -> {
            List<?> ttls = elements(Command.HPTTL, replies.get(0));
            if (ttls != null) {
              shorten(ttls, sentAt, true);
              ask(reply, fields, to);
            }
          });
    }

    /** Sends the commands, and passes their replies on if the entry is still stored. */
    private void followUp(
        CachedReply reply, List<CommandArguments> commands, Consumer<List<@Nullable Object>> next) {
      connection.send(
          commands,
          new PendingResult<Boolean>(clock.nanos()),
          replies -> {
            Entry stored = store.find(load.request);
            if (!replies.isEmpty() && stored != null && stored.reply == reply) {
              next.accept(replies);
            }
            return true;
          });
    }

    /**
     * @param existed whether the read has seen the fields, so that a missing one has expired since
     */
    private void shorten(List<?> ttls, long askedAt, boolean existed) {
      for (Object ttl : ttls) {
        if (ttl instanceof Long millis && millis != NO_TTL && (millis >= 0 || existed)) {
          long left = Math.min(lifetime, TimeUnit.MILLISECONDS.toNanos(Math.max(0, millis)));
          lifetime = Math.min(lifetime, askedAt - load.sentAt + left);
        }
      }
    }

    private void expire(CachedReply reply, boolean allKnown) {
      reply.expireAt(load.sentAt + (allKnown ? lifetime : Math.min(lifetime, maxStalenessNanos)));
    }

    private CommandArguments ttlsOf(List<?> fields) {
      CommandArguments command = onHash(Command.HPTTL).add("FIELDS").add(fields.size());
      fields.forEach(field -> command.add((byte[]) field));
      return command;
    }

    private CommandArguments onHash(Command command) {
      return new CommandArguments(command).add(load.keys.get(0).array());
    }
  }

  private static int endOfBatch(List<?> fields, int from) {
    int to = from;
    for (long bytes = 0; to < fields.size() && bytes < BATCH_BYTES; to++) {
      bytes += FIELD_FRAME_BYTES + ((byte[]) fields.get(to)).length;
    }
    return to;
  }
}
