package io.github.jedisfailover.internal.monitor.core.message;

import io.github.jedisfailover.internal.base.text.CommandAdvice;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** The commands that a node must accept from the monitors for a failover or a switchover. */
@NullMarked
public enum RequiredCommand {
  STATE("INFO", "info", "the node is excluded from failovers"),
  ROLE("SLAVEOF", "slaveof", "the node can be neither promoted nor made a replica"),
  KEPT("CONFIG REWRITE", "config|rewrite", "the node loses its new role when it restarts"),
  CLIENTS("CLIENT KILL", "client|kill", "clients are not disconnected after a role change"),
  PAUSE("CLIENT PAUSE", "client|pause +client|unpause", "a switchover is rejected"),
  SCRIPTS("SCRIPT KILL", "script|kill", "a long-running script cannot be stopped");

  private final String command;
  private final String aclRule;
  private final String consequence;

  RequiredCommand(String command, String aclRule, String consequence) {
    this.command = command;
    this.aclRule = aclRule;
    this.consequence = consequence;
  }

  /** Why a node rejects a command. */
  public enum Refusal {
    /** The command was renamed or disabled with {@code rename-command}. */
    UNKNOWN,
    /** The monitors' user lacks the ACL permission. */
    FORBIDDEN
  }

  /** Whether a node that rejects this command cannot take part in a failover. */
  public boolean vital() {
    return this == STATE || this == ROLE;
  }

  /** Whether the monitors need this command only for purposes other than a failover. */
  public boolean isUnrelatedToFailover() {
    return this == PAUSE || this == SCRIPTS;
  }

  /**
   * Describes the rejection and its fix, as a remark of {@link Readiness}.
   *
   * @param nodes the nodes that reject the command for this reason
   */
  public String remark(Refusal why, List<String> nodes) {
    boolean one = nodes.size() == 1;
    String subject = (one ? "Node " : "Nodes ") + String.join(", ", nodes);
    return why == Refusal.UNKNOWN
        ? "%s %s not know %s, so %s. Remove 'rename-command %s' from the Redis configuration and restart, or configure the new name on the monitors (renameCommand, or sentinel rename-command). %s"
            .formatted(
                subject,
                one ? "does" : "do",
                command,
                consequence,
                command.split(" ")[0],
                CommandAdvice.RESTART)
        : "%s %s %s to the monitors' user, so %s. Run ACL SETUSER <user> +%s there"
            .formatted(subject, one ? "denies" : "deny", command, consequence, aclRule);
  }
}
