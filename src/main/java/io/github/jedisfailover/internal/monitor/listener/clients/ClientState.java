package io.github.jedisfailover.internal.monitor.listener.clients;

import io.github.jedisfailover.internal.base.text.ProtocolText;
import io.github.jedisfailover.internal.monitor.listener.acl.Users;
import java.util.regex.Pattern;

/**
 * What is known of one connection; replaced, never edited.
 *
 * @param name from CLIENT SETNAME, empty if unset
 * @param user who it acts as
 * @param loggedIn with a password, or when none was needed
 */
public record ClientState(
    long id,
    String name,
    boolean resp3,
    Subscriptions subscriptions,
    String user,
    boolean loggedIn,
    Replies replies,
    Tracking tracking) {

  private static final Pattern OWN_NAME =
      Pattern.compile(
          ProtocolText.MONITOR_NAME_PREFIX + "\\w{8}-\\w+|" + ProtocolText.COMMAND_LINE_NAME);

  /** Whether replies are sent, as CLIENT REPLY sets it. */
  public enum Replies {
    ON,
    OFF,
    /** Not to the next request. */
    SKIP_NEXT,
    /** Not to the request under way. */
    SKIP_THIS
  }

  /**
   * @param loggedIn whether no password is needed at present
   */
  public static ClientState fresh(long id, boolean loggedIn) {
    return new ClientState(
        id, "", false, Subscriptions.NONE, Users.DEFAULT, loggedIn, Replies.ON, Tracking.OFF);
  }

  /** Before a request is served. */
  public ClientState beginning() {
    return replies == Replies.SKIP_NEXT ? replying(Replies.SKIP_THIS) : this;
  }

  /** After it was served. */
  public ClientState ended() {
    return replies == Replies.SKIP_THIS ? replying(Replies.ON) : this;
  }

  public boolean isSilent() {
    return replies != Replies.ON;
  }

  /** A RESP2 connection that has subscribed: little else is allowed to it. */
  public boolean isRestricted() {
    return !resp3 && !subscriptions.isEmpty();
  }

  public ClientState named(String newName) {
    return new ClientState(id, newName, resp3, subscriptions, user, loggedIn, replies, tracking);
  }

  public ClientState speaking(boolean newResp3) {
    return new ClientState(id, name, newResp3, subscriptions, user, loggedIn, replies, tracking);
  }

  public ClientState subscribed(Subscriptions newSubscriptions) {
    return new ClientState(id, name, resp3, newSubscriptions, user, loggedIn, replies, tracking);
  }

  public ClientState loggedInAs(String newUser) {
    return new ClientState(id, name, resp3, subscriptions, newUser, true, replies, tracking);
  }

  public ClientState replying(Replies mode) {
    return new ClientState(id, name, resp3, subscriptions, user, loggedIn, mode, tracking);
  }

  public ClientState tracking(Tracking mode) {
    return new ClientState(id, name, resp3, subscriptions, user, loggedIn, replies, mode);
  }

  /** Whether this library is the client. It checks the master's run ID itself. */
  public boolean isObserver() {
    return name.startsWith(ProtocolText.OBSERVER_NAME);
  }

  public boolean isCommandLine() {
    return name.startsWith(ProtocolText.COMMAND_LINE_NAME);
  }

  /**
   * Observers, other monitors and the command line need to know at once that there is no master.
   */
  public boolean mayWait() {
    return !isObserver() && !OWN_NAME.matcher(name).matches();
  }
}
