package io.github.jedisfailover.internal.base.text;

import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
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

  private static final String BETWEEN = "; ";

  private ReadinessFields() {}

  public static String join(List<String> remarks) {
    return String.join(BETWEEN, remarks);
  }

  /** Splits a field into its remarks. A missing field is passed as an empty string. */
  public static List<String> split(String field) {
    return field.isEmpty() ? List.of() : Arrays.asList(field.split(BETWEEN));
  }

  /** Returns the addresses that these remarks report as stream readers. */
  public static Set<String> streamReaders(List<String> remarks) {
    return remarks.isEmpty()
        ? Set.of()
        : remarks.stream()
            .filter(ReadinessFields::reportsStreamReader)
            .map(remark -> parse(remark).node())
            .collect(Collectors.toUnmodifiableSet());
  }

  public static boolean reportsStreamReader(String remark) {
    return remark.contains(Problem.Kind.STREAM_READER.phrase);
  }

  /** Reads one remark. Monitors exchange only the text, and no other code may interpret it. */
  public static Problem parse(String remark) {
    Problem.Kind kind =
        Arrays.stream(Problem.Kind.values())
            .filter(k -> remark.contains(k.phrase))
            .findFirst()
            .orElseThrow();
    String[] words = remark.split(" ", 3);
    boolean namesNode = kind != Problem.Kind.OTHER && remark.startsWith(kind.about(words[1]));
    String[] parts = remark.split("\\. ", 2);
    return new Problem(kind, namesNode ? words[1] : "", parts[0], parts.length > 1 ? parts[1] : "");
  }
}
