package io.github.jedisfailover.internal.base.text;

import org.jspecify.annotations.NullMarked;

/** The advice that follows each recommended {@code CONFIG SET}. */
@NullMarked
public final class ConfigAdvice {
  /** {@code CONFIG REWRITE} would not last on a server that starts from a state file. */
  public static final String PERMANENT =
      ", and make the same change in redis.conf so that it survives a restart";

  /** The sentence for each advice that can turn {@code appendonly} on. */
  public static final String AWAIT_APPEND_ONLY_FILE =
      "Do not restart a server before it has written the append-only file, because it would start empty.";

  private ConfigAdvice() {}
}
