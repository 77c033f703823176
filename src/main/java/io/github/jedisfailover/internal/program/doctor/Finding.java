package io.github.jedisfailover.internal.program.doctor;

import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/**
 * Something dangerous.
 *
 * @param where addresses of nodes, monitors or hosts
 * @param what is the case, and what it leads to
 * @param mend how to mend it
 */
public record Finding(Rule rule, List<String> where, String what, String mend) {
  public Finding {
    where = List.copyOf(where);
  }

  /** In the order given, each place once. */
  static Finding at(Rule rule, Collection<?> where, String what, String mend) {
    return new Finding(rule, where.stream().map(String::valueOf).distinct().toList(), what, mend);
  }

  /** None if it is so nowhere. */
  static Stream<Finding> ifAny(Collection<?> where, Rule rule, String what, String mend) {
    return where.isEmpty() ? Stream.empty() : Stream.of(at(rule, where, what, mend));
  }

  public Severity severity() {
    return rule.severity();
  }
}
