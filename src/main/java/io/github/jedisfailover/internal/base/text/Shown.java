package io.github.jedisfailover.internal.base.text;

import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * Decides whether an error may repeat a rejected value. Secrets, addresses and URIs are never
 * repeated. This class is for all other settings, which a user may give a connection string by
 * mistake.
 */
@NullMarked
public final class Shown {
  private static final Pattern CREDENTIALS = Pattern.compile("(?i)@|://|(pass|pwd)\\w*\\s*[=:]");

  private Shown() {}

  /** Returns the end of a message, such as {@code , was 'fast'}, or an empty string. */
  public static String was(Object value) {
    return CREDENTIALS.matcher(value.toString()).find() ? "" : ", was '" + value + "'";
  }
}
