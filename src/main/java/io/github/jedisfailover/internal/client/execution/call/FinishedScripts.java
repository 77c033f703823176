package io.github.jedisfailover.internal.client.execution.call;

import io.github.jedisfailover.internal.client.routing.CommandNames;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.CommandArguments;

/** The digests and function names whose calls have succeeded through this client. Thread-safe. */
@NullMarked
final class FinishedScripts {
  /** A full set is emptied, and the scripts that are still in use enter it again. */
  private static final int MOST = 10_000;

  private final Set<String> names = ConcurrentHashMap.newKeySet();

  void add(CommandArguments call) {
    String name = CommandNames.exact(call, 1);
    if (!names.contains(name)) {
      if (names.size() >= MOST) {
        names.clear();
      }
      names.add(name);
    }
  }

  boolean contain(CommandArguments call) {
    return names.contains(CommandNames.exact(call, 1));
  }

  void clear() {
    names.clear();
  }
}
