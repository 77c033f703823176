package io.github.jedisfailover.internal.client.pool;

import io.github.jedisfailover.internal.base.runtime.Log;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.authentication.AuthXManager;

/**
 * Counts the clients that use each token manager. A manager renews tokens on its own threads and
 * cannot be restarted. It is therefore stopped with its last client, and only if a client started
 * it, because the application may use it elsewhere.
 */
@NullMarked
public final class TokenManagerUsers {
  private static final ReentrantLock LOCK = new ReentrantLock();
  // Guarded by LOCK.
  private static final Map<AuthXManager, TokenManagerUsers> USED = new IdentityHashMap<>();

  // Guarded by LOCK.
  private static final Set<AuthXManager> ENDED = Collections.newSetFromMap(new WeakHashMap<>());
  private static final Log log = Log.of(TokenManagerUsers.class);

  private final boolean startedHere;
  private int users;

  private TokenManagerUsers(boolean startedHere) {
    this.startedHere = startedHere;
  }

  /** Registers a client, starts the manager and waits for the first token. Ignores null. */
  public static void begin(@Nullable AuthXManager tokens) {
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

  /** Unregisters a client. It must be called once for each {@link #begin}. */
  public static void end(@Nullable AuthXManager tokens) {
    if (tokens == null) {
      return;
    }
    boolean last = false;
    LOCK.lock();
    try {
      TokenManagerUsers use = USED.get(tokens);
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

  /** The manager does not expose its state, but it has no credentials before its first token. */
  private static boolean isStarted(AuthXManager tokens) {
    try {
      return tokens.get() != null;
    } catch (NullPointerException e) {
      return false;
    }
  }
}
