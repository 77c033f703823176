package io.github.jedisfailover.internal.monitor.election.register;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Decides whether a node that joins may run {@code CONFIG REWRITE}.
 *
 * <p>Without an ACL file, a rewrite declares every user in the main file, including {@code
 * default}. Since 7.0, Redis does not start if its arguments or an included file declare one of
 * them too ({@code ACLAppendUserForLoading} in acl.c). No command shows where a user was declared.
 */
@NullMarked
public final class RewriteRule {
  public static final String ALLOWS = "jedis-failover-rewrite=yes";
  private static final String FORBIDS = "jedis-failover-rewrite=no";

  /** Only some versions list these rules for the built-in user. */
  private static final Set<String> IMPLIED = Set.of("sanitize-payload", "alldbs");

  /** What the operator's words in {@link Register#SETTING} declare. */
  public enum Permission {
    ALLOWED,
    FORBIDDEN,
    UNSTATED
  }

  private RewriteRule() {}

  public static Permission permission(Register register) {
    if (register.hasWord(FORBIDS)) {
      return Permission.FORBIDDEN;
    }
    return register.hasWord(ALLOWS) ? Permission.ALLOWED : Permission.UNSTATED;
  }

  /**
   * Whether the only user is {@code default}, as Redis creates it without a {@code user} line. A
   * line that merely repeats those rules cannot be detected.
   *
   * @param users the reply to {@code ACL LIST}
   * @param requirepass the reply to {@code CONFIG GET requirepass}
   */
  public static boolean hasOnlyBuiltInUser(Object users, Object requirepass) {
    if (!(users instanceof List<?> lines
        && lines.size() == 1
        && lines.get(0) instanceof String line)) {
      return false;
    }
    String password = NodeReport.setting(requirepass).orElse("").isEmpty() ? "nopass" : "#";
    return Stream.of(line.split(" "))
        .filter(rule -> !IMPLIED.contains(rule))
        .map(rule -> rule.startsWith("#") ? "#" : rule)
        .toList()
        .equals(List.of("user", "default", "on", password, "~*", "&*", "+@all"));
  }
}
