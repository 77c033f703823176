package io.github.jedisfailover.model;

/**
 * A command together with its step and its outcome.
 *
 * @param mayBeStale whether the manual allows the command, if it is a read, to miss earlier writes
 */
record Observation(Step step, Command command, Outcome outcome, boolean mayBeStale) {

  Verb.Effect effect() {
    return command.verb().effect();
  }

  boolean hasReply() {
    return outcome.kind() == Outcome.Kind.REPLY;
  }

  boolean wasRefused() {
    return outcome.kind() == Outcome.Kind.NOT_APPLIED;
  }

  String reply() {
    return outcome.text();
  }

  @Override
  public String toString() {
    return (step.commands().size() == 1 ? step.toString() : command + " in " + step)
        + " -> "
        + outcome;
  }
}
