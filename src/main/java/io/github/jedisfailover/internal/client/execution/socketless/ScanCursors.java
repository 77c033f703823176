package io.github.jedisfailover.internal.client.execution.socketless;

import io.github.jedisfailover.internal.client.routing.CommandNames;
import io.github.jedisfailover.internal.client.routing.Cursors;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.CommandObject;

/**
 * Remembers the server's tag for the cursors of one object, because applications parse a cursor as
 * an {@code int}. A cursor from another object is not checked. Not thread-safe.
 */
@NullMarked
final class ScanCursors {
  private static final int MOST_SCANS = 1_000;

  private final Map<Position, String> tagged = new LinkedHashMap<>();

  /**
   * @param key is empty for {@code SCAN}
   */
  private record Position(String command, String key, String cursor) {}

  /** Runs one step, and returns its raw reply with the server's own cursor. */
  Object step(CommandArguments command, Function<CommandObject<Object>, Object> tagging) {
    int index = Cursors.index(command);
    String name = CommandNames.name(command);
    String key = index == 1 ? "" : CommandNames.exact(command, 1);
    Position position = new Position(name, key, CommandNames.exact(command, index));
    String known = tagged.get(position);
    Object reply =
        tagging.apply(
            ConnectionCalls.raw(
                known == null ? command : CommandNames.with(command, index, known)));
    if (!(reply instanceof List<?> parts
        && parts.size() == 2
        && parts.get(0) instanceof byte[] raw)) {
      return reply;
    }
    String next = new String(raw, StandardCharsets.ISO_8859_1);
    String bare = Cursors.bare(next);
    tagged.remove(position);
    if (!bare.equals(next)) {
      tagged.put(new Position(name, key, bare), next);
      if (tagged.size() > MOST_SCANS) {
        tagged.remove(tagged.keySet().iterator().next());
      }
    }
    List<Object> untagged = new ArrayList<>(parts);
    untagged.set(0, bare.getBytes(StandardCharsets.ISO_8859_1));
    return untagged;
  }
}
