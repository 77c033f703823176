package io.github.jedisfailover.model;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Models a string with one writer as the set of its possible values. */
final class Register implements KeyModel {
  private final Guarantees guarantees;
  private final Trail trail;
  private final Set<String> possible = new HashSet<>(Set.of(Replies.NIL));
  private final Set<String> everPossible = new HashSet<>(possible);
  private final Set<String> refused = new HashSet<>();
  private boolean mayRollBack;

  Register(Command first, Guarantees guarantees, Violations violations) {
    this.guarantees = guarantees;
    trail = new Trail(first.key(), violations);
    mayRollBack = guarantees.mayLoseWrites();
  }

  @Override
  public void observe(Observation observation) {
    trail.add(observation);
    switch (observation.effect()) {
      case STORE -> write(observation, observation.command().valueText(), "OK");
      case DELETE -> write(observation, Replies.NIL, "[01]");
      case READ -> {
        if (observation.hasReply()) {
          Set<String> allowed = observation.mayBeStale() ? everPossible : possible;
          check("was read as ", observation.reply(), allowed, Violation.Kind.STALE_READ);
        }
      }
      default -> checkReply(observation, "[01]");
    }
  }

  private void write(Observation observation, String value, String replyPattern) {
    if (observation.wasRefused()) {
      refused.add(value);
      return;
    }
    checkReply(observation, replyPattern);
    // The first attempt of a retried pipeline may still run after the second one.
    mayRollBack |=
        guarantees.mayRepeat(observation) && observation.step().form() == Step.Form.PIPELINE;
    if (observation.hasReply() && !mayRollBack) {
      possible.clear();
    }
    possible.add(value);
    everPossible.add(value);
  }

  private void checkReply(Observation observation, String pattern) {
    if (observation.hasReply() && !observation.reply().matches(pattern)) {
      trail.report(Violation.Kind.FOREIGN_REPLY, "got a reply other than " + pattern);
    }
  }

  @Override
  public void audit(List<String> content) {
    String value = content.isEmpty() ? Replies.NIL : content.get(0);
    check("ends with ", value, possible, Violation.Kind.ACKNOWLEDGED_WRITE_LOST);
  }

  private void check(String event, String value, Set<String> allowed, Violation.Kind ifOutdated) {
    if (allowed.contains(value)) {
      return;
    }
    Violation.Kind kind = Violation.Kind.FOREIGN_REPLY;
    if (everPossible.contains(value)) {
      kind = ifOutdated;
    } else if (refused.contains(value)) {
      kind = Violation.Kind.APPLIED_DESPITE_REFUSAL;
    }
    trail.report(kind, event + value.lines().findFirst().orElse(""));
  }
}
