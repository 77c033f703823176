package io.github.jedisfailover.internal.base.text;

import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * The fields of {@code SENTINEL MASTER} in which a monitor reports problems for the next failover.
 * A field is present only if there is a problem. Each remark has two sentences: the problem and its
 * fix.
 */
@NullMarked
public final class ReadinessFields {
  /** The problems that prevent a failover. */
  public static final String OBSTACLES = "failover-obstacles";

  /** The problems that a failover can proceed with. */
  public static final String LIMITS = "failover-limits";

  /** The other commands of the monitors that a node would reject. */
  public static final String BESIDES = "refused-besides";

  /** Why the monitor cannot store its votes, and so does not vote. It is one text, not remarks. */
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

  /** Splits a field into its remarks. A missing field is passed as an empty string. */
  public static List<String> split(String field) {
    return field.isEmpty() ? List.of() : Arrays.asList(field.split(BETWEEN));
  }

  /** Returns the sentence that states the problem. */
  public static String what(String remark) {
    int end = remark.indexOf(SENTENCE);
    return end < 0 ? remark : remark.substring(0, end);
  }

  /** Returns the sentence that states the fix, or an empty string if there is none. */
  public static String mend(String remark) {
    int end = remark.indexOf(SENTENCE);
    return end < 0 ? "" : remark.substring(end + SENTENCE.length());
  }
}
