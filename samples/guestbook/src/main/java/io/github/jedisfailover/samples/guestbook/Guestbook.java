package io.github.jedisfailover.samples.guestbook;

import com.google.gson.Gson;
import io.github.jedisfailover.FailoverSession;
import io.github.jedisfailover.RedisFailoverClient;
import java.util.List;
import java.util.UUID;
import redis.clients.jedis.UnifiedJedis;

/**
 * The application: plain Jedis calls. An entry is a member of a sorted set, with an id of its own:
 * a write that is repeated because its reply got lost changes nothing.
 */
final class Guestbook {
  private static final String KEY = "guestbook";
  private static final int SHOWN = 20;
  private static final int LONGEST_NAME = 40;
  private static final int LONGEST_TEXT = 400;

  private final Gson gson = new Gson();
  private final RedisFailoverClient redis;
  private volatile List<Entry> newest = List.of();

  Guestbook(RedisFailoverClient redis) {
    this.redis = redis;
  }

  /**
   * Writes into the book. Its author sees the entry at once, although it is read from a replica:
   * the session knows what it has written.
   *
   * @return the newest entries
   * @throws IllegalArgumentException if name or text are missing or too long
   */
  List<Entry> sign(String name, String text) {
    Entry entry =
        new Entry(
            UUID.randomUUID().toString(),
            System.currentTimeMillis(),
            checked("name", name, LONGEST_NAME),
            checked("text", text, LONGEST_TEXT));
    FailoverSession session = redis.session();
    session.zadd(KEY, entry.at(), gson.toJson(entry));
    newest = read(session);
    return newest;
  }

  private static String checked(String what, String value, int longest) {
    String text = value == null ? "" : value.strip();
    if (text.isEmpty() || text.length() > longest) {
      throw new IllegalArgumentException(
          "The " + what + " must have 1 to " + longest + " characters.");
    }
    return text;
  }

  /** Looks for entries of others; waits where there is nobody to ask. */
  void refresh() {
    newest = read(redis);
  }

  /** As last seen, the newest first. */
  List<Entry> newest() {
    return newest;
  }

  private List<Entry> read(UnifiedJedis from) {
    return from.zrevrange(KEY, 0, SHOWN - 1).stream()
        .map(e -> gson.fromJson(e, Entry.class))
        .toList();
  }
}
