package io.github.jedisfailover.internal.base.text;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The advice for a command that a server has rejected. No permission enables a disabled one. */
@NullMarked
public final class CommandAdvice {
  /** A restart of a master without persistence would empty its replicas too. */
  public static final String RESTART =
      "Restart one node at a time, and run a switchover before you restart the master, which could otherwise lose data";

  public static final String ENABLE =
      "The command is renamed or disabled, so remove its rename-command line from the Redis configuration. "
          + RESTART;

  private CommandAdvice() {}

  /**
   * Chooses the advice for an error.
   *
   * @param error a text that contains the server's reply
   * @param grant the advice for a missing permission
   */
  public static String forError(@Nullable String error, String grant) {
    return showsDisabled(error) ? ENABLE : grant;
  }

  public static boolean showsDisabled(@Nullable String error) {
    return error != null && error.contains("unknown command");
  }
}
