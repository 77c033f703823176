package io.github.jedisfailover.model;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Draws single reads of the keys that a step has just used. They fill the cache, and they ask for
 * each entry right after the write that makes it stale. Not thread-safe.
 */
final class Rereads {

  private final Draw draw;
  private final Phase phase;
  private final int percent;

  Rereads(Draw draw, Phase phase, Setup setup) {
    this.draw = draw;
    this.phase = phase;
    percent = setup.cache().isPresent() ? draw.oneOf(30, 70, 100) : 0;
  }

  /** Returns the reads that follow a step, which are none without a cache. */
  List<Step> after(Step step) {
    List<Step> reads = new ArrayList<>();
    while (reads.size() < 4 && draw.percent(percent)) {
      Command used = draw.from(step.commands());
      boolean isReadable = used.family() != Family.NONE && used.family() != Family.SHARED_QUEUE;
      Command read =
          isReadable && draw.percent(80)
              ? read(used.family(), used.key())
              : read(Family.SHARED_COUNTER, Family.SHARED_COUNTER.keyPrefix(phase.number()));
      Step single = new Step(step.number(), Step.Form.SINGLE, List.of(read), 0, true);
      reads.addAll(Collections.nCopies(draw.between(1, 2), single));
    }
    return reads;
  }

  private Command read(Family family, String key) {
    List<Verb> verbs =
        Verb.basic()
            .filter(verb -> !verb.writes() && !verb.isScript() && verb.families().contains(family))
            .toList();
    return new Command(draw.from(verbs), family, key, "reread", 1);
  }
}
