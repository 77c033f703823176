package io.github.jedisfailover.model;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Tracks each element of a list by its token. This finds a duplicate even among many writes with an
 * unknown outcome, where the length of the list would prove nothing.
 */
final class Elements {
  private final Guarantees guarantees;
  private final Trail trail;
  private final Map<String, Observation> pushes = new HashMap<>();
  private final Set<String> seen = new HashSet<>();

  /** Pops of a retried pipeline whose element a later command of that pipeline must push. */
  private final Map<String, Observation> earlyPops = new HashMap<>();

  Elements(Guarantees guarantees, Trail trail) {
    this.guarantees = guarantees;
    this.trail = trail;
  }

  void pushed(Observation push) {
    String element = push.command().valueText();
    Observation pop = earlyPops.get(element);
    pushes.put(element, push);
    if (pop != null && pop.step().equals(push.step())) {
      earlyPops.remove(element);
      popped(element);
    }
  }

  /** The second run of a pipeline can pop what the first run has pushed further down. */
  void popped(Observation pop) {
    boolean mayRunTwice = guarantees.mayRepeat(pop) && pop.step().form() == Step.Form.PIPELINE;
    if (mayRunTwice && !pushes.containsKey(pop.reply())) {
      earlyPops.put(pop.reply(), pop);
    } else {
      popped(pop.reply());
    }
  }

  void popped(String element) {
    check(element);
    if (guarantees.mayLoseWrites()) {
      seen.remove(element); // The element comes back if the pop is lost.
    }
  }

  void audit(List<String> content) {
    earlyPops.keySet().forEach(this::reportForeign);
    content.forEach(element -> check(element));
  }

  /** Returns the acknowledged pushes whose elements were neither popped nor found by the audit. */
  List<Observation> missing() {
    return pushes.values().stream()
        .filter(push -> push.hasReply() && !seen.contains(push.command().valueText()))
        .toList();
  }

  private void reportForeign(String element) {
    trail.report(
        Violation.Kind.FOREIGN_REPLY, "yields " + element + ", which was never pushed to it");
  }

  private void check(String element) {
    Observation push = pushes.get(element);
    if (push == null) {
      reportForeign(element);
    } else if (push.wasRefused()) {
      trail.report(Violation.Kind.APPLIED_DESPITE_REFUSAL, "holds the element of " + push);
    } else if (!seen.add(element) && !guarantees.mayRepeat(push)) {
      trail.report(Violation.Kind.APPLIED_TWICE, "holds a duplicate from " + push);
    }
  }
}
