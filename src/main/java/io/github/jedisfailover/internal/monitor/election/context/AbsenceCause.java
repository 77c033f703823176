package io.github.jedisfailover.internal.monitor.election.context;

import io.github.jedisfailover.internal.base.text.LoginSource;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** Why a node takes no part in node election, and the remedy for that cause. */
@NullMarked
public enum AbsenceCause {
  CREDENTIALS(
      "Correct %s user and password. If they have changed, restart the client that leads with the current ones",
      "WRONGPASS", "NOAUTH", "ERR AUTH"),
  PERMISSIONS("Grant the missing permission to the monitor's user", "NOPERM"),
  TLS(
      "Check the TLS settings and certificates of the clients and these nodes",
      "certific",
      "handshake",
      "trustAnchors",
      "fatal alert",
      "SSL"),
  SCRIPT(
      "A script blocks these nodes. Send them SCRIPT KILL or FUNCTION KILL, as running clients do after downAfter. If the script has written, stop them with SHUTDOWN NOSAVE, and start them again. They lose the writes that are neither saved nor replicated",
      "BUSY "),
  REJECTION(
      "Correct the reported problem on these nodes",
      "election state",
      "ERR ",
      "renamed or disabled"),
  UNREACHABLE("Check that these nodes are running and that the clients can connect to them");

  /** Begins the remark that the master's failure would leave too few members. */
  public static final String NO_SPARE_NODE =
      "If the master fails now, it is not replaced, because the other nodes are no majority for node election";

  private final String remedy;
  private final List<String> signs;

  AbsenceCause(String remedy, String... signs) {
    this.remedy = remedy;
    this.signs = List.of(signs);
  }

  /** Classifies the text of a failure. */
  public static AbsenceCause of(String failure) {
    for (AbsenceCause cause : values()) {
      for (String sign : cause.signs) {
        if (failure.contains(sign)) {
          return cause;
        }
      }
    }
    return UNREACHABLE;
  }

  public static String remedies(Collection<String> failures, LoginSource login) {
    return failures.stream()
        .map(failure -> of(failure).remedy.formatted(login.determiner()))
        .distinct()
        .collect(Collectors.joining(". "));
  }

  /** Whether the node runs, and a corrected setting would bring it back. */
  public boolean isAccessProblem() {
    return this == CREDENTIALS || this == PERMISSIONS || this == TLS;
  }
}
