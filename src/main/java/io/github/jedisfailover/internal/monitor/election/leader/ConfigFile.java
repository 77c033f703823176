package io.github.jedisfailover.internal.monitor.election.leader;

import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.election.context.Context;
import io.github.jedisfailover.internal.monitor.election.context.NodeChannel;
import io.github.jedisfailover.internal.monitor.election.context.SaveHistory;
import io.github.jedisfailover.internal.monitor.election.context.SaveHistory.Content;
import io.github.jedisfailover.internal.monitor.election.register.DecisiveState;
import io.github.jedisfailover.internal.monitor.election.register.FirstRewriteRule;
import io.github.jedisfailover.internal.monitor.election.register.NodeReport;
import io.github.jedisfailover.internal.monitor.election.register.Register;
import io.github.jedisfailover.internal.monitor.election.register.RewriteRule;
import io.github.jedisfailover.internal.monitor.election.register.RewriteRule.Permission;
import io.github.jedisfailover.internal.monitor.election.register.SaveProof;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Keeps the register of one seized node in its configuration file, and reports failures. */
@NullMarked
final class ConfigFile {
  private static final List<String> REWRITE = List.of("CONFIG", "REWRITE");

  private final Context context;
  private final NodeChannel channel;
  private final NodeReport seized;
  private final SaveHistory history;

  /** The node's register, once it has run all commands that were sent. */
  private Register held;

  /** Without {@link Permission#ALLOWED}, this content needs no further attempt. */
  private @Nullable Content handled;

  /** Whether the first rewrite waits by {@link FirstRewriteRule}. */
  private boolean deferred;

  private boolean lastWriteSaved;

  /** Covers {@link #held}; {@code null} unless the file is known to be current. */
  private @Nullable SaveProof proof;

  /** Counts the events that may change the file. Only the last one can yield a proof. */
  private long fileChanges;

  private int unansweredRewrites;

  /** Whether the last role that was sent to the node is that of a replica. */
  private boolean demoted;

  ConfigFile(Context context, NodeChannel channel, NodeReport node) {
    this.context = context;
    this.channel = channel;
    seized = node;
    history = context.saveHistory(node.runId());
    held = node.register();
    proof = SaveProof.heldBy(node).orElse(null);
    if (held.isMarkedSaved()) {
      history.noteRewritable();
      handled = node.isValid() ? Content.of(held) : null;
    } else {
      history.doubtSuccess();
    }
    if (proof != null) {
      history.noteProven(Content.of(held));
    } else {
      history.noteMissingProof();
    }
  }

  /** The setting was replaced without {@link #store}. */
  void overwritten(Register found) {
    held = found;
    withdrawProof();
  }

  /**
   * Adds the proof to the register that is stored next. A proof that does not cover that register,
   * or that exceeds the length that the node can store, is discarded.
   */
  Register withProof(Register next, Predicate<Register> fits) {
    if (proof != null && proof.covers(next) && fits.test(next.withProof(proof))) {
      return next.withProof(proof);
    }
    proof = null;
    return next;
  }

  /** Whether the register lacks the proof of the last rewrite, or has that of an earlier one. */
  boolean hasOutdatedProof() {
    return unansweredRewrites == 0 && !held.proof().equals(proof == null ? "" : proof.digest());
  }

  /**
   * Sets the register. If its {@link DecisiveState} changes, the callback waits for the rewrite. An
   * error of the rewrite is not passed on, because a full disk must not prevent a failover.
   *
   * @param value the register's text
   * @param callback receives the error, which is empty if the node has stored the value
   */
  void store(Register next, String value, Consumer<String> callback) {
    Register before = held;
    held = next;
    boolean saves = isRewritable() && !DecisiveState.of(before).equals(DecisiveState.of(next));
    List<String> set = List.of("CONFIG", "SET", Register.SETTING, value);
    lastWriteSaved = saves;
    if (saves) {
      noteAttempt();
    }
    List<List<String>> commands = new ArrayList<>(List.of(set));
    commands.addAll(saves ? rewriteCommands() : List.of());
    long change = fileChanges;
    channel.send(
        commands,
        replies -> {
          unansweredRewrites -= saves ? 1 : 0;
          String error = NodeChannel.error(replies.subList(0, 1));
          if (!error.isEmpty()) {
            held = before;
          } else if (saves) {
            noteReplies(change, replies.subList(1, replies.size()));
          } else if (change == fileChanges && !next.proof().isEmpty()) {
            history.noteProven(Content.of(next));
          }
          callback.accept(error);
        });
  }

  /** Saves a changed role with the register, whatever the operator's words say. */
  void rewrite() {
    noteAttempt();
    long change = fileChanges;
    channel.send(
        rewriteCommands(),
        replies -> {
          unansweredRewrites--;
          noteReplies(change, replies);
        });
  }

  private List<List<String>> rewriteCommands() {
    List<List<String>> commands = new ArrayList<>(List.of(REWRITE));
    commands.addAll(SaveProof.isNeeded(held) ? SaveProof.QUERIES : List.of());
    return commands;
  }

  /** A demotion includes a rewrite whose result is not reported, so it yields no proof. */
  void noteRoleSent(boolean master) {
    demoted = !master;
  }

  /** Like {@link #rewrite()}, unless the last write has included a rewrite. */
  void saveLastWrite() {
    if (!lastWriteSaved) {
      rewrite();
    }
  }

  /**
   * Saves changed labels, and retries a rewrite that has failed or got no reply. With {@link
   * Permission#ALLOWED} it also saves after a takeover, unless the node holds a {@link SaveProof}.
   *
   * @param mayWait see {@link FirstRewriteRule#mayWait}
   */
  void maintain(boolean mayWait) {
    if (permission() == Permission.FORBIDDEN) {
      return;
    }
    Content content = Content.of(held);
    boolean changed =
        !history.hasAttempted(content)
            && (permission() == Permission.ALLOWED ? proof == null : !content.equals(handled));
    boolean retries =
        history.mayRetry(context.now()) && (history.hasFailed() || !held.isMarkedSaved());
    if (demoted && proof != null && proof.master()) {
      demoted = false;
      rewrite(); // The next deployment would otherwise stall a replica that serves reads by then.
    } else if (retries || changed && (permission() == Permission.ALLOWED || isRewritable())) {
      rewrite();
    } else if (deferred && !mayWait) {
      deferred = false;
      handled = content;
      rewriteIfSafe(this::rewriteUnlessForbidden);
    } else if (changed && !deferred) {
      handled = content;
      rewriteIfSafe(mayWait ? this::deferIfRoleIsFixed : this::rewriteUnlessForbidden);
    }
  }

  /** Whether the file follows the decisive commits; {@code null} if the record knows best. */
  @Nullable Boolean isSaved() {
    return permission() == Permission.FORBIDDEN ? Boolean.FALSE : history.result();
  }

  private Permission permission() {
    return RewriteRule.permission(held);
  }

  private boolean isRewritable() {
    return permission() != Permission.FORBIDDEN && (history.isRewritable() || held.isMarkedSaved());
  }

  private void rewriteUnlessForbidden() {
    if (permission() != Permission.FORBIDDEN) {
      rewrite();
    }
  }

  private void deferIfRoleIsFixed() {
    channel.send(
        List.of(FirstRewriteRule.QUERY),
        replies -> {
          deferred = FirstRewriteRule.hasFixedRole(seized, replies.get(0));
          if (!deferred) {
            rewriteUnlessForbidden();
          }
        });
  }

  private void noteAttempt() {
    handled = null;
    deferred = false;
    withdrawProof();
    unansweredRewrites++;
    history.noteAttempt(Content.of(held), context.now());
  }

  private void withdrawProof() {
    proof = null;
    fileChanges++;
  }

  /** Takes the replies to {@link #rewriteCommands()}. */
  private void noteReplies(long change, List<Object> replies) {
    String error = NodeChannel.error(replies.subList(0, 1));
    if (error.isEmpty() && change == fileChanges) {
      proof =
          SaveProof.ofRewrite(seized.runId(), replies.subList(1, replies.size()))
              .filter(saved -> saved.covers(held))
              .orElse(null);
    }
    noteResult(error);
  }

  private void noteResult(String error) {
    boolean hasNoFile = error.contains("without a config file");
    if (error.isEmpty() || hasNoFile) {
      history.stopRetrying();
    }
    if (error.isEmpty() && history.hasFailed()) {
      context.log(
          CoreAction.Level.NOTICE, "The election state is saved again on " + channel.node());
    } else if (error.isEmpty() && !history.isRewritable()) {
      context.log(
          CoreAction.Level.NOTICE,
          "CONFIG REWRITE has saved the election state on "
              + channel.node()
              + (permission() == Permission.ALLOWED
                  ? ""
                  : ". Its configuration file now also has the current password and settings, which override later changes to requirepass and to included files"));
    } else if (hasNoFile) {
      context.logOnce(
          "no file",
          CoreAction.Level.NOTICE,
          "Redis runs without a configuration file (first seen on %s). That is fine for development. In production, start every node from a file that Redis can rewrite. Otherwise restarted nodes forget their roles and the election state, and an operator may have to choose the master"
              .formatted(channel.node()));
    } else if (!error.isEmpty() && !history.hasFailed()) {
      context.log(
          CoreAction.Level.WARNING,
          "CONFIG REWRITE failed on %s (%s). After a restart, the node lacks its current role and election state, so an operator may have to choose the master%s"
              .formatted(
                  channel.node(),
                  error,
                  history.isRewritable()
                      ? ", or the outdated file may undo a failover. Correct the cause before you restart the node"
                      : ". Give the server a configuration file that it can rewrite"));
    }
    history.noteResult(error.isEmpty());
  }

  /**
   * A rewrite adds the modules and the ACL users to the file. If they came from the command line or
   * an included file, they are then declared twice, and the server cannot restart.
   */
  private void rewriteIfSafe(Runnable rewrite) {
    if (seized.info().rewritesModules()) {
      warn("modules");
      return;
    }
    channel.send(
        List.of(List.of("CONFIG", "GET", "aclfile"), NodeReport.CLIENT_ID),
        replies -> {
          if (NodeReport.setting(replies.get(0)).orElse("").isEmpty()
              && seized.info().hasConfigFile()) {
            rewriteWithoutUsers(replies.get(1).toString(), rewrite);
          } else {
            rewrite.run();
          }
        });
  }

  /** A named user proves that users are declared, and its denied ACL LIST would be logged. */
  private void rewriteWithoutUsers(String clientId, Runnable rewrite) {
    channel.send(
        List.of(List.of("CLIENT", "LIST", "ID", clientId)),
        own -> {
          if (!List.of(own.get(0).toString().split("\\s")).contains("user=default")) {
            warn("ACL users");
            return;
          }
          channel.send(
              List.of(List.of("ACL", "LIST"), List.of("CONFIG", "GET", "requirepass")),
              replies -> {
                if (RewriteRule.hasOnlyBuiltInUser(replies.get(0), replies.get(1))) {
                  rewrite.run();
                } else {
                  warn("ACL users");
                }
              });
        });
  }

  private void warn(String cause) {
    context.logOnce(
        "unsafe rewrite",
        CoreAction.Level.WARNING,
        "The election state is not saved on %s before its first role change, because CONFIG REWRITE can prevent a server with %s from restarting. After a restart, the node cannot vote while another one is down, and an operator may have to choose the master. If only the main configuration file declares them, add the word %s to the setting '%s'"
            .formatted(channel.node(), cause, RewriteRule.ALLOWS, Register.SETTING));
  }
}
