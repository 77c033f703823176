package io.github.jedisfailover.internal.base.jedis;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.exceptions.JedisDataException;

/** Redis repeats the arguments of an unknown command. Those of a login contain the password. */
@NullMarked
public final class LoginEcho {
  private static final Pattern ECHO =
      Pattern.compile("(?i)ERR unknown command ['`](AUTH|HELLO)['`]");

  private LoginEcho() {}

  /** Returns an error without the arguments of a login, and any other error unchanged. */
  public static JedisDataException removedFrom(JedisDataException error) {
    Matcher echo = ECHO.matcher(String.valueOf(error.getMessage()));
    return echo.lookingAt() ? new JedisDataException(echo.group()) : error;
  }
}
