package io.github.jedisfailover.internal.client.pool.queue;

import java.util.NoSuchElementException;
import org.jspecify.annotations.NullMarked;

/** A caller has stopped waiting while the warm-up still held places, so the pool was not full. */
@NullMarked
public final class HeldBackException extends NoSuchElementException {
  private static final long serialVersionUID = 1L;

  HeldBackException() {
    super("the first connections are still being opened");
  }
}
