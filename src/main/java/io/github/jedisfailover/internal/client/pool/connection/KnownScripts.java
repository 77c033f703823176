package io.github.jedisfailover.internal.client.pool.connection;

import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * The scripts that the server at the other end of a connection was told of late. Anybody may make
 * it forget them, so that this is believed for a short time only. Of whoever has borrowed the
 * connection.
 */
@NullMarked
public final class KnownScripts {
  private final Set<String> digests = new HashSet<>();
  private long since;

  /**
   * Whether it was told this one.
   *
   * @param notBefore what was told earlier is forgotten
   */
  public boolean has(String digest, long notBefore) {
    if (since - notBefore < 0) {
      digests.clear();
    }
    return digests.contains(digest);
  }

  public void told(Set<String> more, long now) {
    if (digests.isEmpty()) {
      since = now;
    }
    digests.addAll(more);
  }

  public void forget() {
    digests.clear();
  }
}
