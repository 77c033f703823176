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
  private final Loan loan;
  private Jedis borrowed;

  /** How long the session keeps its {@code Jedis}. */
  private enum Loan {
    ONE_STEP,
    /** The steps decide, and a broken object is returned. */
    SEVERAL_STEPS,
    UNLIMITED
  }

  BorrowingSession(Supplier<Jedis> pool) {
    this(pool, Loan.SEVERAL_STEPS);
  }

  private BorrowingSession(Supplier<Jedis> pool, Loan loan) {
    this.pool = pool;
    this.loan = loan;
  }

  static Session forEachStep(Supplier<Jedis> pool) {
    return new BorrowingSession(pool, Loan.ONE_STEP);
  }

  /** Returns a session that never closes the object, not even after a failure. */
  static Session keeping(Jedis jedis) {
    return new BorrowingSession(() -> jedis, Loan.UNLIMITED);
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
    if (borrowed == null || loan == Loan.UNLIMITED) {
      return;
    }
    if (loan == Loan.ONE_STEP || !keepsConnection || borrowed.isBroken()) {
      Jedis returned = borrowed;
      borrowed = null;
      returned.close();
    }
  }
}
