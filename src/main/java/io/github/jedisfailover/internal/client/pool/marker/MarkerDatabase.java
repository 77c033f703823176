package io.github.jedisfailover.internal.client.pool.marker;

import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.args.ExpiryOption;
import redis.clients.jedis.args.Rawable;
import redis.clients.jedis.args.RawableFactory;

/**
 * The database of a marker key, and the commands that reach the key there. Immutable.
 *
 * <p>A script reaches another database without changing that of its connection. {@code MULTI} would
 * not do, because a full Redis 7.0 aborts it and still runs the pop behind it. Each script is sent
 * as text, because the write behind an unknown digest would run without its marker.
 */
@NullMarked
public final class MarkerDatabase {
  /** The application's database, which needs no script. */
  public static final MarkerDatabase OWN = new MarkerDatabase(-1);

  /** Redis has the databases up to this number by default. */
  public static final int HIGHEST = 15;

  private static final Rawable ONE_KEY = RawableFactory.from(1);
  private static final int COMMAND_BYTES = 56;
  private static final int SCRIPT_BYTES = 136;

  private final int number;
  private final Rawable stampScript;

  private MarkerDatabase(int number) {
    this.number = number;
    stampScript = RawableFactory.from(script("'pexpireat',KEYS[1],ARGV[1],'gt'"));
  }

  /**
   * Returns the highest database that is not the application's, or else {@link #OWN}.
   *
   * @param highest the highest database that every node has; negative if that is not known
   */
  public static MarkerDatabase upTo(int highest, int application) {
    int number = highest == application ? highest - 1 : highest;
    return number < 0 ? OWN : new MarkerDatabase(number);
  }

  public boolean isOwn() {
    return number < 0;
  }

  /** Returns whether a node that has the other database can lack this one. */
  public boolean isAbove(MarkerDatabase other) {
    return number > other.number;
  }

  /** The server hashes the text at each call, and would have to format a number of Lua. */
  private String script(String call) {
    return "redis.call('select','" + number + "')return redis.call(" + call + ")";
  }

  public CommandArguments create(String key, long millis) {
    return isOwn()
        ? new CommandArguments(Command.SET).add(key).add("").add("PX").add(millis)
        : eval(script("'set',KEYS[1],'','px',ARGV[1]"), List.of(key)).add(millis);
  }

  /** Raises the key's expiry time. {@code GT} keeps a late command from lowering it. */
  public CommandArguments stamp(Rawable key, long stamp) {
    return isOwn()
        ? new CommandArguments(Command.PEXPIREAT).add(key).add(stamp).add(ExpiryOption.GT)
        : new CommandArguments(Command.EVAL).add(stampScript).add(ONE_KEY).add(key).add(stamp);
  }

  /** Returns an upper bound of the size of {@link #stamp}, without the key's name. */
  int stampBytes() {
    return isOwn() ? COMMAND_BYTES : SCRIPT_BYTES;
  }

  /** Reads the key's expiry time. The flag lets the script run while writes are paused. */
  public CommandArguments expiry(String key) {
    return isOwn()
        ? new CommandArguments(Command.PEXPIRETIME).add(key)
        : eval("#!lua flags=no-writes\n" + script("'pexpiretime',KEYS[1]"), List.of(key));
  }

  public CommandArguments delete(List<String> keys) {
    return isOwn()
        ? new CommandArguments(Command.DEL).addObjects(keys)
        : eval(script("'del',unpack(KEYS)"), keys);
  }

  private static CommandArguments eval(String script, List<String> keys) {
    return new CommandArguments(Command.EVAL).add(script).add(keys.size()).addObjects(keys);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof MarkerDatabase database && number == database.number;
  }

  @Override
  public int hashCode() {
    return number;
  }

  @Override
  public String toString() {
    return isOwn() ? "the application's database" : "database " + number;
  }
}
