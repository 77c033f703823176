package io.github.jedisfailover.internal.monitor.core.message;

import java.util.List;
import org.jspecify.annotations.NullMarked;

/** What a failover, or a planned switch, needs a node to obey. */
@NullMarked
public enum RequiredCommand {
  STATE("INFO", "info", "the node is excluded from failovers"),
  ROLE("SLAVEOF", "slaveof", "the node can be neither promoted nor made a replica"),
  KEPT("CONFIG REWRITE", "config|rewrite", "the node loses its new role when it restarts"),
  CLIENTS("CLIENT KILL", "client|kill", "clients are not disconnected after a role change"),
  PAUSE("CLIENT PAUSE", "client|pause +client|unpause", "a switchover is rejected"),
  SCRIPTS("SCRIPT KILL", "script|kill", "a long-running script cannot be stopped");

  private final String command;
  private final String rights;
  private final String without;

  RequiredCommand(String command, String rights, String without) {
    this.command = command;
    this.rights = rights;
    this.without = without;
  }

  /** Why a node does not obey. */
  public enum Refusal {
    /** {@code rename-command}. */
    UNKNOWN,
    /** The monitors' user lacks the right. */
    FORBIDDEN
  }

  /** Whether a failover that needs this node is impossible without it. */
  public boolean vital() {
    return this == STATE || this == ROLE;
  }

  /** Whether it is for other occasions only. */
  public boolean besides() {
    return this == PAUSE || this == SCRIPTS;
  }

  /**
   * What is the case, and the line that mends it; see {@link Readiness}.
   *
   * @param nodes whose refusal it is
   */
  public String told(Refusal why, List<String> nodes) {
    boolean one = nodes.size() == 1;
    String who = (one ? "Node " : "Nodes ") + String.join(", ", nodes);
    return why == Refusal.UNKNOWN
        ? "%s %s not know %s, so %s. Remove 'rename-command %s' from the Redis configuration and restart, or configure the new name on the monitors (renameCommand, or sentinel rename-command)"
            .formatted(who, one ? "does" : "do", command, without, command.split(" ")[0])
        : "%s %s %s to the monitors' user, so %s. Run ACL SETUSER <user> +%s there"
            .formatted(who, one ? "denies" : "deny", command, without, rights);
  }
}
