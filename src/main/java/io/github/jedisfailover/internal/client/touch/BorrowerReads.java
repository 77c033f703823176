package io.github.jedisfailover.internal.client.touch;

import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.client.pool.connection.CommandListener;
import io.github.jedisfailover.internal.client.pool.connection.NodeConnection;
import io.github.jedisfailover.internal.client.routing.CommandNames;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.CommandArguments;

/** Notes the reads of a borrowed connection to a replica, in the database that it has selected. */
@NullMarked
final class BorrowerReads implements CommandListener {
  private final KeyTouches touches;
  private final NodeConnection connection;
  private final MonotonicClock clock;
  private int database;

  BorrowerReads(KeyTouches touches, NodeConnection connection, int database, MonotonicClock clock) {
    this.touches = touches;
    this.connection = connection;
    this.database = database;
    this.clock = clock;
  }

  /** A borrower that has sent {@code AUTH} or {@code CLIENT NO-TOUCH}, for example, is ignored. */
  @Override
  public void ended(CommandArguments command, @Nullable Object reply) {
    if (connection.leftovers().hasSelected() && "SELECT".equals(CommandNames.name(command))) {
      database = TouchedKeys.number(command, 1);
    } else if (!connection.leftovers().isDirty()) {
      touches.served(database, command, reply, clock.nanos());
    }
  }

  /** One key that the user may not read would fail the whole batch. */
  @Override
  public void failed(CommandArguments command) {}
}
