package io.github.jedisfailover.internal.base.text;

import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * What would go wrong in the next failover, as a monitor tells it in fields of {@code SENTINEL
 * MASTER}, which are there only if there is something to tell. Each remark is two sentences: what
 * is the case, and what mends it.
 */
@NullMarked
public final class ReadinessFields {
  /** What prevents a failover. */
  public static final String OBSTACLES = "failover-obstacles";

  /** What it can do without. */
  public static final String LIMITS = "failover-limits";

  /** What other orders of the monitors would be refused. */
  public static final String BESIDES = "refused-besides";

  /** Why the monitor itself cannot store its votes, and so gives none; one text, no remarks. */
  public static final String VOTES_WITHHELD = "votes-withheld";

  /** Present while a monitor that started without state may not know of an earlier failover. */
  public static final String STATE_MISSING = "state-missing";

  /** Part of the remark that too few voters can vote. */
  public static final String TOO_FEW_VOTERS = ": no failover possible";

  /** Part of a remark about a node that stays outside the group until an operator acts. */
  public static final String LEFT_OUT = " is not made a replica because ";

  /** Part of a remark about a master that the monitors are expected to demote. */
  public static final String SECOND_MASTER = " is a second master";

  private static final String BETWEEN = "; ";
  private static final String SENTENCE = ". ";

  private ReadinessFields() {}

  public static String join(List<String> remarks) {
    return String.join(BETWEEN, remarks);
  }

  /**
   * @param field empty if it is not there
   */
  public static List<String> split(String field) {
    return field.isEmpty() ? List.of() : Arrays.asList(field.split(BETWEEN));
  }

  /** What is the case. */
  public static String what(String remark) {
    int end = remark.indexOf(SENTENCE);
    return end < 0 ? remark : remark.substring(0, end);
  }

  /** What mends it; empty if that is not said. */
  public static String mend(String remark) {
    int end = remark.indexOf(SENTENCE);
    return end < 0 ? "" : remark.substring(end + SENTENCE.length());
  }
}
