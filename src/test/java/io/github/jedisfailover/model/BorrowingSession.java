package io.github.jedisfailover.model;

import java.util.Optional;
import java.util.function.Supplier;
import redis.clients.jedis.AbstractPipeline;
import redis.clients.jedis.AbstractTransaction;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisPubSub;

/** A session that borrows a {@code Jedis} and may keep it for several steps. */
final class BorrowingSession implements Session {
  private final Supplier<Jedis> pool;
  private Jedis borrowed;

  BorrowingSession(Supplier<Jedis> pool) {
    this.pool = pool;
  }

  @Override
  public Jedis commands() {
    if (borrowed == null) {
      borrowed = pool.get();
    }
    return borrowed;
  }

  @Override
  public AbstractPipeline pipeline() {
    return commands().pipelined();
  }

  @Override
  public AbstractTransaction transaction(Optional<String> watchedKey) {
    watchedKey.ifPresent(commands()::watch);
    return commands().multi();
  }

  @Override
  public void subscribe(JedisPubSub listener, String... channels) {
    commands().subscribe(listener, channels);
  }

  @Override
  public void endStep(boolean keepsConnection) {
    if (borrowed != null && (!keepsConnection || borrowed.isBroken())) {
      Jedis returned = borrowed;
      borrowed = null;
      returned.close();
    }
  }
}
