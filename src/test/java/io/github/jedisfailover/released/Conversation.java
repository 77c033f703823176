package io.github.jedisfailover.released;

import io.github.jedisfailover.sentinel.Frame;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** Matches the replies on one connection to a voter with their requests. Thread-safe. */
final class Conversation {
  private static final String NAMES_ITSELF = "CLIENT SETNAME ";
  private static final Set<String> SUBSCRIBING = Set.of("SUBSCRIBE", "UNSUBSCRIBE");
  private static final Set<String> UNASKED = Set.of("message", "answers");
  private static final Set<String> CONFIRMING = Set.of("subscribe", "unsubscribe");

  private final List<Asked> all = new ArrayList<>();
  private final Deque<Asked> unanswered = new ArrayDeque<>();

  /**
   * A subscription has several replies, and other requests may be sent before all of them arrive.
   */
  private final Deque<Asked> subscriptions = new ArrayDeque<>();

  private String who = "";

  /** A request and the replies received so far. */
  private record Asked(String request, List<String> replies) {}

  synchronized void asked(Frame request) {
    Asked asked = new Asked(FrameReader.words(request), new ArrayList<>());
    all.add(asked);
    (SUBSCRIBING.contains(request.items().get(0).text()) ? subscriptions : unanswered).add(asked);
    if (asked.request().startsWith(NAMES_ITSELF)) {
      String name = asked.request().substring(NAMES_ITSELF.length());
      who = name.startsWith("sentinel-") ? "voter" : name;
    }
  }

  synchronized void answered(Frame reply) {
    String kind = reply.items().isEmpty() ? "" : String.valueOf(reply.items().get(0).text());
    String text = FrameReader.line(reply);
    if (UNASKED.contains(kind)) {
      all.add(new Asked("", new ArrayList<>(List.of(text))));
    } else if (CONFIRMING.contains(kind)) {
      while (!subscriptions.element().request().toLowerCase(Locale.ROOT).startsWith(kind)) {
        subscriptions.remove();
      }
      subscriptions.element().replies().add(text);
    } else {
      unanswered.remove().replies().add(text);
    }
  }

  synchronized List<Exchange> exchanges() {
    return all.stream().map(a -> new Exchange(who, a.request(), a.replies())).toList();
  }
}
