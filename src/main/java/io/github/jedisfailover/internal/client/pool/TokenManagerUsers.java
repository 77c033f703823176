package io.github.jedisfailover.internal.client.pool;

import io.github.jedisfailover.internal.base.runtime.Log;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.authentication.AuthXManager;

/**
 * Who uses which token manager. It renews tokens on threads of its own and cannot be started twice,
 * so it ends with the last client that uses it, and only if a client had to start it: the
 * application may have others that need it.
 */
@NullMarked
public final class TokenManagerUsers {
  private static final ReentrantLock LOCK = new ReentrantLock();
  private static final Map<AuthXManager, TokenManagerUsers> USED =
      new IdentityHashMap<>(); // under it

  private static final Set<AuthXManager> ENDED =
      Collections.newSetFromMap(new WeakHashMap<>()); // under it
  private static final Log log = Log.of(TokenManagerUsers.class);

  private final boolean startedHere;
  private int users;

  private TokenManagerUsers(boolean startedHere) {
    this.startedHere = startedHere;
  }

  /**
   * Waits for the first token.
   *
   * @param tokens {@code null} for none
   */
  public static void begin(AuthXManager tokens) {
    if (tokens == null) {
      return;
    }
    boolean ended;
    LOCK.lock();
    try {
      USED.computeIfAbsent(tokens, t -> new TokenManagerUsers(!isStarted(t))).users++;
      ended = ENDED.contains(tokens);
    } finally {
      LOCK.unlock();
    }
    if (ended) {
      log.warn(
          "an AuthXManager that was stopped with its last client is being reused and will not"
              + " renew tokens. Start it before the first client, or create a new one");
    }
    tokens.start();
  }

  /** Once for each {@link #begin}. */
  public static void end(AuthXManager tokens) {
    boolean last = false;
    LOCK.lock();
    try {
      TokenManagerUsers use = tokens == null ? null : USED.get(tokens);
      if (use != null && --use.users == 0) {
        USED.remove(tokens);
        last = use.startedHere;
        if (last) {
          ENDED.add(tokens);
        }
      }
    } finally {
      LOCK.unlock();
    }
    if (last) {
      tokens.stop();
    }
  }

  /** It has no word for that, and no credentials before its first token. */
  private static boolean isStarted(AuthXManager tokens) {
    try {
      return tokens.get() != null;
    } catch (NullPointerException e) {
      return false;
    }
  }
}
