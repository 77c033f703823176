package io.github.jedisfailover.released;

import java.util.ArrayList;
import java.util.List;

/**
 * A request to a voter and its replies.
 *
 * @param who the connection's client name; empty if it has none
 * @param request the arguments, separated by spaces; empty for a pushed message
 * @param replies one reply, or one per channel of a subscription, as {@code Frame} prints them
 */
record Exchange(String who, String request, List<String> replies) {
  private static final char ASKS = '>';
  private static final String INDENT = "  ";

  Exchange {
    replies = List.copyOf(replies);
  }

  /** Reads what {@link #toString} writes; lines that begin with {@code #} are comments. */
  static List<Exchange> all(List<String> lines) {
    List<Exchange> all = new ArrayList<>();
    for (String line : lines) {
      if (line.startsWith(INDENT)) {
        Exchange last = all.remove(all.size() - 1);
        List<String> replies = new ArrayList<>(last.replies());
        replies.add(line.substring(INDENT.length()));
        all.add(new Exchange(last.who(), last.request(), replies));
      } else if (!line.isEmpty() && !line.startsWith("#")) {
        int end = line.indexOf(ASKS);
        all.add(new Exchange(line.substring(0, end), line.substring(end + 1).strip(), List.of()));
      }
    }
    return all;
  }

  boolean asks(String words) {
    return request.startsWith(words);
  }

  @Override
  public String toString() {
    StringBuilder text = new StringBuilder(who).append(ASKS).append(' ').append(request);
    replies.forEach(r -> text.append('\n').append(INDENT).append(r));
    return text.toString();
  }
}
