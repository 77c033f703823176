package io.github.jedisfailover.internal.base.jedis;

import org.jspecify.annotations.NullMarked;

/** A borrowed connection whose pipelines continue on the next master after a demotion. */
@NullMarked
public interface ReplayingConnection {
  /** Returns whether a pipeline was replayed, after which only its own commands can follow. */
  boolean isSuperseded();
}
