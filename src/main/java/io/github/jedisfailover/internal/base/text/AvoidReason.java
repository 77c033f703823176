package io.github.jedisfailover.internal.base.text;

import org.jspecify.annotations.NullMarked;

/** Why reads use a replica only as their last choice, although its link is up. */
@NullMarked
public enum AvoidReason {
  DIVERGED,
  STALLED,
  WRONG_CLOCK,
  HIDDEN
}
