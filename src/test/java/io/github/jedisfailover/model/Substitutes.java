package io.github.jedisfailover.model;

import java.util.List;
import java.util.Map;

/**
 * Replaces single commands by scripts and by reads of a whole value, which only the preset
 * multiplexes. A substitute has the same effect on the same key, so the same model checks it. The
 * choices come from a separate random sequence, and change nothing else in a program.
 */
final class Substitutes {
  private static final List<Verb> SCRIPTS = List.of(Verb.EVAL, Verb.EVALSHA, Verb.FCALL);
  private static final Map<Verb, List<Verb>> BY_VERB =
      Map.of(
          Verb.INCRBY, SCRIPTS,
          Verb.EVAL, SCRIPTS,
          Verb.HGET, List.of(Verb.HGETALL_COUNTER),
          Verb.ZSCORE, List.of(Verb.ZRANGE_SCORE),
          Verb.LLEN, List.of(Verb.LRANGE),
          Verb.SCARD, List.of(Verb.SMEMBERS));

  private final Draw draw;
  private final int percent;

  Substitutes(Draw draw, Setup setup) {
    this.draw = draw;
    percent = setup.preset() ? draw.oneOf(50, 90) : 0;
  }

  Verb of(Verb verb) {
    return BY_VERB.containsKey(verb) && draw.percent(percent) ? draw.from(BY_VERB.get(verb)) : verb;
  }
}
