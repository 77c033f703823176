package io.github.jedisfailover.internal.monitor.wire;

import io.github.jedisfailover.internal.base.text.QuotedWords;
import java.util.List;

/** Splits an inline request, quotes and escapes as {@code sdssplitargs} in Redis' sds.c. */
final class InlineWords {
  private InlineWords() {}

  /**
   * @throws RespProtocolException if a quote does not end, or does not end the word
   */
  static List<String> of(String line) {
    return QuotedWords.split(line)
        .orElseThrow(
            () -> new RespProtocolException("Protocol error: unbalanced quotes in request"));
  }
}
