package io.github.jedisfailover.model;

import java.util.List;

/** Tracks the values that one key can have, given the outcomes of the commands on it. */
interface KeyModel {

  /** Checks the reply, if there is one, and then accounts for the effect of the command. */
  void observe(Observation observation);

  /**
   * Checks what the master holds at the end of the phase.
   *
   * @param content the elements of a list or the single value of a key; empty if it does not exist
   */
  void audit(List<String> content);
}
