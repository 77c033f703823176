package io.github.jedisfailover.internal.base.jedis;

import org.jspecify.annotations.NullMarked;

/** A borrowed connection whose pipelines continue on the next master after a demotion. */
@NullMarked
public interface ReplayingConnection {
  /** Returns whether a pipeline was replayed, and no later command depends on this connection. */
  boolean isSuperseded();
}
