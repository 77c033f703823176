package io.github.jedisfailover.model;

import java.util.List;

/**
 * Replaces the most frequent single commands by scripts and by reads of a whole value, and by the
 * writes that give those reads their data. The choices come from a separate random sequence, and
 * change nothing else in a program.
 */
final class Substitutes {
  private static final List<Verb> REPLACED = List.of(Verb.INCRBY, Verb.RPUSH);
  private static final List<Verb> SCRIPTS = List.of(Verb.EVAL, Verb.EVALSHA, Verb.FCALL);
  private static final List<Verb> COLLECTIONS =
      List.of(
          Verb.HINCRBY,
          Verb.HGETALL_COUNTER,
          Verb.ZINCRBY,
          Verb.ZRANGE_SCORE,
          Verb.RPUSH,
          Verb.LRANGE,
          Verb.SADD,
          Verb.SMEMBERS);

  private final Draw draw;
  private final int percent;

  Substitutes(Draw draw, Setup setup) {
    this.draw = draw;
    percent = setup.substitutes() ? draw.oneOf(50, 90) : 0;
  }

  Verb of(Verb verb) {
    if (!REPLACED.contains(verb) || !draw.percent(percent)) {
      return verb;
    }
    return draw.from(verb == Verb.INCRBY ? SCRIPTS : COLLECTIONS);
  }
}
