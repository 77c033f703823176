package io.github.jedisfailover.internal.base.jedis;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Recognizes the push messages that a subscriber reads as replies. */
@NullMarked
public final class PubSubPushes {
  private static final Set<String> KINDS =
      Set.of(
          "message",
          "pmessage",
          "smessage",
          "subscribe",
          "psubscribe",
          "ssubscribe",
          "unsubscribe",
          "punsubscribe",
          "sunsubscribe");

  private PubSubPushes() {}

  public static boolean contain(List<@Nullable Object> push) {
    return !push.isEmpty()
        && push.get(0) instanceof byte[] kind
        && KINDS.contains(new String(kind, StandardCharsets.ISO_8859_1));
  }
}
