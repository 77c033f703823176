package io.github.jedisfailover.internal.client.cache;

import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.CommandObject;
import redis.clients.jedis.args.Rawable;
import redis.clients.jedis.util.SafeEncoder;

/**
 * One read in the store. It is either loading, or has its reply, or records that its reply is too
 * large to be cached. Entries are compared by identity. Immutable.
 */
@NullMarked
final class Entry {
  /**
   * Upper estimates of the heap memory for an entry with its command, and for each of its parts.
   */
  static final int MIN_BYTES = 512;

  private static final int KEY_BYTES = 320;
  private static final int ARGUMENT_BYTES = 48;

  /** The command, the request key, the index and a key as a UTF-16 string each hold the bytes. */
  private static final int ARGUMENT_COPIES = 5;

  final RequestKey request;
  final CommandObject<?> command;
  final List<ByteBuffer> keys;

  /** The read gets a reply only if the node was a master at this time. */
  final long masterAt;

  final long sentAt;

  final @Nullable CachedReply reply;
  final long bytes;

  /** Only a loading entry has it. It is completed with null if the read fails. */
  final @Nullable PendingResult<CachedReply> pending;

  /** Creates the entry of a read that is about to be sent. */
  Entry(RequestKey request, CommandObject<?> command, long masterAt, long now) {
    CommandArguments arguments = command.getArguments();
    this.request = request;
    this.command = command;
    List<Object> named = arguments.getKeys();
    keys =
        named.size() == 1
            ? List.of(key(named.get(0)))
            : List.copyOf(named.stream().map(Entry::key).distinct().toList());
    this.masterAt = masterAt;
    sentAt = now;
    reply = null;
    pending = new PendingResult<>(now);
    bytes =
        MIN_BYTES
            + (long) KEY_BYTES * arguments.getKeys().size()
            + (long) ARGUMENT_BYTES * arguments.size()
            + (long) ARGUMENT_COPIES * request.length();
  }

  /**
   * Creates the entry that is stored for a load.
   *
   * @param reply null if it is too large
   */
  Entry(Entry load, @Nullable CachedReply reply, long bytes) {
    request = load.request;
    command = load.command;
    keys = load.keys;
    masterAt = load.masterAt;
    sentAt = load.sentAt;
    pending = null;
    this.reply = reply;
    this.bytes = bytes;
  }

  /**
   * Returns a copy of a Redis key that is compared by its content.
   *
   * @throws IllegalArgumentException unless the key is a string or a byte array
   */
  static ByteBuffer key(@Nullable Object key) {
    if (key instanceof String text) {
      return ByteBuffer.wrap(SafeEncoder.encode(text));
    } else if (key instanceof byte[] bytes) {
      return ByteBuffer.wrap(bytes.clone());
    } else if (key instanceof Rawable raw) {
      return key(raw.getRaw());
    }
    throw new IllegalArgumentException(
        "A key must be a String or a byte[], was " + (key == null ? null : key.getClass()));
  }

  boolean isTooLarge() {
    return reply == null && pending == null;
  }
}
