package io.github.jedisfailover.internal.base.settings;

import io.github.jedisfailover.event.FailoverListener;
import io.github.jedisfailover.metrics.CallObserver;
import org.jspecify.annotations.NullMarked;

/**
 * Lets an integration observe calls beside the application's observer. It is a listener because a
 * builder keeps all listeners, whereas {@code observeCalls} replaces the previous observer.
 */
@NullMarked
public interface CallObserverSource extends FailoverListener {
  /**
   * Returns the additional observer of a client that starts, or {@link CallObserver#NONE}.
   *
   * @param own the application's observer
   */
  CallObserver beside(CallObserver own);
}
