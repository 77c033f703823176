package io.github.jedisfailover.internal.base.text;

import java.util.Locale;
import org.jspecify.annotations.NullMarked;

/** Compares the names and keywords of settings regardless of case, hyphens and underscores. */
@NullMarked
public final class Spelling {
  private Spelling() {}

  /** Returns the same text for {@code readFrom}, {@code read-from} and {@code READ_FROM}. */
  public static String plain(String word) {
    return word.replace("_", "").replace("-", "").toLowerCase(Locale.ROOT);
  }
}
