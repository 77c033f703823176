package io.github.jedisfailover.internal.base.jedis;

import io.github.jedisfailover.internal.base.jedis.ClientCalls.Loan;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Connection;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisDataException;

/**
 * Holds a connection to the master for an object with state. If that connection breaks or its
 * master is replaced, the next command borrows another one and restores the state there. Not
 * thread-safe, except for {@link #stream()}.
 */
@NullMarked
final class BoundConnection {
  private static final int UNCHANGED = -1;

  private final ClientCalls calls;
  private final CallAbort abort;
  private final ConnectionState state = new ConnectionState();
  private @Nullable Loan loan;
  private volatile @Nullable Loan stream;
  private boolean listening;
  private int timeoutMillis = UNCHANGED;
  private boolean infinite;

  BoundConnection(ClientCalls calls, CallAbort abort) {
    this.calls = calls;
    this.abort = abort;
  }

  ConnectionState state() {
    return state;
  }

  /** Runs an exchange with the object's state and timeout. */
  <T extends @Nullable Object> T use(Function<Loan, T> exchange) {
    Loan used = loan();
    Connection connection = used.connection();
    int usual = connection.getSoTimeout();
    boolean timed = infinite || timeoutMillis != UNCHANGED;
    try {
      applyTimeout(connection);
      return exchange.apply(used);
    } finally {
      if (connection.isBroken()) {
        drop();
      } else if (timed) {
        connection.setSoTimeout(usual);
      }
    }
  }

  /** Returns whether {@link #open} may run these commands. */
  boolean mayOpenWith(List<CommandArguments> commands) {
    return loan == null && state.isEmpty() && commands.stream().allMatch(OpeningCommands::contain);
  }

  /** Borrows a connection on which the commands have run, and returns their replies. */
  List<@Nullable Object> open(List<CommandArguments> commands) {
    ClientCalls.Opened opened = calls.borrow(this, abort, commands);
    loan = opened.loan();
    return opened.replies();
  }

  private void applyTimeout(Connection connection) {
    if (timeoutMillis != UNCHANGED) {
      connection.setSoTimeout(timeoutMillis);
    }
    if (infinite) {
      connection.setTimeoutInfinite();
    }
  }

  private Loan loan() {
    dropIfStale();
    if (state.isLost()) {
      throw new JedisConnectionException(
          "The connection was lost with a state that cannot be restored, such as tracking or a raw MULTI. Call disconnect(), or borrow another object");
    }
    Loan held = loan;
    if (held != null) {
      return held;
    }
    Loan borrowed = calls.borrow(this, abort, List.of()).loan();
    loan = borrowed;
    boolean restored = false;
    try {
      List<CommandArguments> settings = state.settings();
      for (Object reply : settings.isEmpty() ? List.of() : borrowed.batch(settings, false)) {
        if (reply instanceof JedisDataException error) {
          throw error;
        }
      }
      restored = true;
      return borrowed;
    } finally {
      if (!restored) {
        drop(); // No command may run in another database, or as another user.
      }
    }
  }

  void dropIfStale() {
    if (loan != null && !loan.leadsToMaster()) {
      drop();
    }
  }

  /** Closes the connection, and keeps the state that another one can restore. */
  void drop() {
    giveBack(null);
    state.connectionLost();
  }

  /** Returns the connection to its pool without the object's state. */
  void release() {
    dropIfStale();
    giveBack(stream == null ? state.resets(calls.config()) : null);
  }

  private void giveBack(@Nullable List<CommandArguments> resets) {
    Loan held = loan;
    loan = null;
    stream = null;
    listening = false;
    if (held != null) {
      held.giveBack(resets);
    }
  }

  /** Sends a command after which the application reads the connection itself. */
  void beginStream(CommandArguments command, ConnectionEffect effect) {
    Loan used = loan();
    if (effect == ConnectionEffect.SUBSCRIBE) {
      used.prepareSubscription();
    }
    // Jedis' listeners remove the timeout before they subscribe, and restore it when they end.
    listening = effect == ConnectionEffect.SUBSCRIBE && infinite;
    if (!listening) {
      state.ran(command, ConnectionEffect.STREAM, calls.config());
    }
    applyTimeout(used.connection());
    stream = used;
    used.stream(command);
  }

  /** Returns null unless the application reads the connection itself. */
  @Nullable Loan stream() {
    return stream;
  }

  boolean isListening() {
    return listening;
  }

  int timeoutMillis() {
    return timeoutMillis == UNCHANGED ? calls.config().getSocketTimeoutMillis() : timeoutMillis;
  }

  void timeoutMillis(int millis) {
    if (millis < 0) {
      throw new IllegalArgumentException("The timeout must not be negative, but is " + millis);
    }
    timeoutMillis = millis == calls.config().getSocketTimeoutMillis() ? UNCHANGED : millis;
    retimeStream();
  }

  void infinite(boolean on) {
    infinite = on;
    retimeStream();
  }

  private void retimeStream() {
    Loan used = stream;
    if (used != null && !used.connection().isBroken()) {
      used.connection().setSoTimeout(timeoutMillis());
      applyTimeout(used.connection());
    }
  }

  boolean isInfinite() {
    return infinite;
  }

  /** Returns whether the client could run a command, if it waits for the reply without a limit. */
  boolean hasNoStateExceptInfinite() {
    return state.isEmpty() && stream == null && timeoutMillis == UNCHANGED;
  }

  boolean holdsConnection() {
    return loan != null;
  }

  boolean isBroken() {
    Loan used = stream;
    return state.isLost() || used != null && used.connection().isBroken();
  }
}
