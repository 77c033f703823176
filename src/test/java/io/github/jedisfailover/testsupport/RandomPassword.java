package io.github.jedisfailover.testsupport;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/** A password whose pieces are joined by the separators of addresses and URIs. */
public final class RandomPassword {
  private static final List<String> SEPARATORS =
      List.of(",", "@", ":", "/", "?", "#", "%", "&", "=", " ", "://", "'");

  private final SplittableRandom random;
  private final List<String> pieces = new ArrayList<>();
  private final StringBuilder text = new StringBuilder();

  public RandomPassword(long seed) {
    random = new SplittableRandom(seed);
    for (int left = 1 + random.nextInt(4); left > 0; left--) {
      // A number can be taken for a port or a database. The last piece is never one.
      boolean number = left > 1 && random.nextInt(3) == 0;
      String piece = (number ? "" : "zq") + random.nextInt(700_001, 999_999);
      pieces.add(piece);
      text.append(piece).append(left > 1 ? any(SEPARATORS) : "");
    }
  }

  public String text() {
    return text.toString();
  }

  public <T> T any(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  /** Texts that are recognizable as credentials in any setting. */
  public List<String> connectionStrings() {
    return List.of(
        "redis://:" + text + "@127.0.0.1:1",
        "redis://app:" + text + "@127.0.0.1:1,",
        "app:" + text + "@127.0.0.1",
        text + "@127.0.0.1:1",
        "127.0.0.1:1,password=" + text);
  }

  /** Texts that a user may take for an address. */
  public List<String> addresses() {
    return Stream.concat(connectionStrings().stream(), Stream.of("127.0.0.1:1:" + text)).toList();
  }

  /** URIs in which the password is not encoded. */
  public List<String> uris() {
    String scheme = any(List.of("redis://", "rediss+failover://", "redis-sentinel://"));
    return List.of(
        scheme + "app:" + text + "@127.0.0.1:1/0?quorum=0",
        scheme + text + "@127.0.0.1:1?quorum=0",
        scheme + "127.0.0.1:1?password=" + text,
        scheme + "127.0.0.1:1?pasword=" + text,
        scheme + "127.0.0.1:1,password=" + text,
        text + "@127.0.0.1:1");
  }

  /** Checks the stack trace with all causes and suppressed exceptions, if there is an error. */
  public void isNotIn(Throwable error) {
    if (error != null) {
      StringWriter trace = new StringWriter();
      error.printStackTrace(new PrintWriter(trace));
      isNotIn(trace.toString());
    }
  }

  public void isNotIn(String message) {
    assertThat(message.toLowerCase(Locale.ROOT)).as("password %s", text).doesNotContain(pieces);
  }
}
