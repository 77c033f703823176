package io.github.jedisfailover.internal.client.execution.failure;

import io.github.jedisfailover.internal.base.connection.Dialer;
import io.github.jedisfailover.internal.client.routing.retry.Silence.End;
import java.io.EOFException;
import java.io.IOException;
import java.util.Arrays;
import org.jspecify.annotations.NullMarked;

/** Classifies who has ended an attempt without a reply. An unknown cause counts as the client. */
@NullMarked
public final class SilenceEnds {
  private SilenceEnds() {}

  public static End of(RuntimeException failure) {
    if (FailureClassifier.isTimeout(failure)) {
      return End.TIMED_OUT;
    }
    boolean byServer =
        Dialer.hasCause(failure, cause -> isEndOrReset(cause) || isFailedWrite(cause));
    return byServer ? End.CLOSED_BY_SERVER : End.CLOSED_BY_CLIENT;
  }

  /** These texts come from Java code, so they are never localized. */
  private static boolean isEndOrReset(Throwable cause) {
    String text = cause instanceof IOException ? "Connection reset" : "Unexpected end of stream";
    return cause instanceof EOFException || String.valueOf(cause.getMessage()).startsWith(text);
  }

  /** On a shared connection, a later write can meet the reset first. Its text is localized. */
  private static boolean isFailedWrite(Throwable cause) {
    return cause instanceof IOException
        && !String.valueOf(cause.getMessage()).contains("closed")
        && Arrays.stream(cause.getStackTrace())
            .anyMatch(frame -> "write".equals(frame.getMethodName()));
  }
}
