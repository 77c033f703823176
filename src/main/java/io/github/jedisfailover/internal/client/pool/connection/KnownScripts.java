package io.github.jedisfailover.internal.client.pool.connection;

import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * Remembers the scripts that were recently sent on a connection. Any client may flush the server's
 * script cache, so the entries are trusted only for a short time. Only the borrower may use it.
 */
@NullMarked
public final class KnownScripts {
  private final Set<String> digests = new HashSet<>();
  private long since;

  /**
   * Returns whether the script with this digest was sent.
   *
   * @param notBefore all entries are dropped if the oldest was added before this time
   */
  public boolean has(String digest, long notBefore) {
    if (since - notBefore < 0) {
      digests.clear();
    }
    return digests.contains(digest);
  }

  public void add(Set<String> more, long now) {
    if (digests.isEmpty()) {
      since = now;
    }
    digests.addAll(more);
  }

  public void forget() {
    digests.clear();
  }
}
