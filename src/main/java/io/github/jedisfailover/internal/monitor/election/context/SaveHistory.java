package io.github.jedisfailover.internal.monitor.election.context;

import io.github.jedisfailover.internal.monitor.election.register.DecisiveState;
import io.github.jedisfailover.internal.monitor.election.register.ElectionRecord;
import io.github.jedisfailover.internal.monitor.election.register.LabelledNode;
import io.github.jedisfailover.internal.monitor.election.register.Register;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What this participant has asked one server process to save, and with which result. It outlasts a
 * term, because a slow rewrite can end the term, and the next one must not repeat it at once.
 */
@NullMarked
public final class SaveHistory {
  private static final long RETRY_MILLIS = 60_000;

  /** A file is current if it has these parts of the register. */
  public record Content(Optional<DecisiveState> decisive, List<LabelledNode> labels) {
    public static Content of(Register register) {
      ElectionRecord record = register.record();
      return new Content(DecisiveState.of(register), record == null ? List.of() : record.labels());
    }
  }

  private @Nullable Content attempted;
  private @Nullable Boolean result;
  private boolean rewritable;
  private boolean proven;
  private long retryAt = Long.MAX_VALUE;

  public void noteAttempt(Content content, long now) {
    attempted = content;
    proven = false;
    retryAt = now + RETRY_MILLIS;
  }

  public void noteResult(boolean succeeded) {
    result = succeeded;
    rewritable |= succeeded;
  }

  /** The node proves that its file has this content, whoever has saved it. */
  public void noteProven(Content content) {
    attempted = content;
    proven = true;
  }

  /**
   * If the node has had a proof, another leader has withdrawn it, and may have changed the file.
   */
  public void noteMissingProof() {
    if (proven) {
      attempted = null;
    }
  }

  /** An earlier leader has had the node rewrite its file. */
  public void noteRewritable() {
    rewritable = true;
  }

  /** Another leader may have seen a rewrite fail since, so only a new one can restore the mark. */
  public void doubtSuccess() {
    if (Boolean.TRUE.equals(result)) {
      result = null;
      attempted = null;
    }
  }

  public void stopRetrying() {
    retryAt = Long.MAX_VALUE;
  }

  public boolean hasAttempted(Content content) {
    return content.equals(attempted);
  }

  public boolean mayRetry(long now) {
    return now >= retryAt;
  }

  /** Whether any rewrite has succeeded. */
  public boolean isRewritable() {
    return rewritable;
  }

  public boolean hasFailed() {
    return Boolean.FALSE.equals(result);
  }

  /** Whether the last rewrite has succeeded; {@code null} if none was answered. */
  public @Nullable Boolean result() {
    return result;
  }
}
