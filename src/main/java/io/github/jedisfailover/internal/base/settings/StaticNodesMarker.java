package io.github.jedisfailover.internal.base.settings;

import io.github.jedisfailover.event.FailoverListener;
import org.jspecify.annotations.NullMarked;

/**
 * Makes {@code staticNodes} the failover mode of a builder that gets no other. Spring passes it
 * with the addresses of connection details, whose servers the application may not own. It is a
 * listener, because a setting or a setter would be public.
 */
@NullMarked
public enum StaticNodesMarker implements FailoverListener {
  INSTANCE
}
