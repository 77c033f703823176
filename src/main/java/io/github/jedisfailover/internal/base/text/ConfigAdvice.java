package io.github.jedisfailover.internal.base.text;

import org.jspecify.annotations.NullMarked;

/** The advice that follows each recommended {@code CONFIG SET}. */
@NullMarked
public final class ConfigAdvice {
  /** {@code CONFIG REWRITE} would not last on a server that starts from a state file. */
  public static final String PERMANENT =
      ", and make the same change in redis.conf so that it survives a restart";

  private ConfigAdvice() {}
}
