package io.github.jedisfailover.internal.base.settings;

import io.github.jedisfailover.event.FailoverListener;
import org.jspecify.annotations.NullMarked;

/**
 * Marks the client of a {@code monitor} process, which normally wins a vacant lead. It is passed to
 * the builder as a listener, because a setting would be public and would reach the applications
 * through a shared file.
 */
@NullMarked
public enum StandaloneMarker implements FailoverListener {
  INSTANCE
}
