package io.github.jedisfailover.internal.base.jedis;

import java.lang.ref.Reference;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.args.Rawable;

/**
 * Limits the memory of the commands that the pipelines and transactions of one client keep. It
 * reclaims the share of an object that the application has abandoned. Thread-safe.
 */
@NullMarked
public final class BufferBudget {

  /** An object with fewer bytes of arguments needs no share, so it always keeps its retries. */
  static final int FREE_BYTES = 64 << 10;

  /** The approximate size of the objects that hold one command. */
  private static final int COMMAND_BYTES = 200;

  private static final int HEAP_SHARES = 16;

  private final long limit;
  private final AtomicLong used = new AtomicLong();
  private final Set<Share> shares = ConcurrentHashMap.newKeySet();
  private final ReferenceQueue<Account> abandoned = new ReferenceQueue<>();

  BufferBudget(long limit) {
    this.limit = limit;
  }

  /** Returns a budget of a sixteenth of the JVM's maximum heap. */
  public static BufferBudget ofHeap() {
    return new BufferBudget(Runtime.getRuntime().maxMemory() / HEAP_SHARES);
  }

  public Account open() {
    return new Account();
  }

  private boolean reserve(Share share, long bytes) {
    for (Reference<?> gone = abandoned.poll(); gone != null; gone = abandoned.poll()) {
      release((Share) gone);
    }
    if (used.addAndGet(bytes) > limit) {
      used.addAndGet(-bytes);
      return false;
    }
    share.bytes.addAndGet(bytes);
    return true;
  }

  private void release(Share share) {
    shares.remove(share);
    used.addAndGet(-share.bytes.getAndSet(0));
  }

  /** The bytes that one account has reserved. */
  private final class Share extends WeakReference<Account> {

    private final AtomicLong bytes = new AtomicLong();

    Share(Account owner) {
      super(owner, abandoned);
    }
  }

  /** Counts the commands that one pipeline or transaction keeps. Not thread-safe. */
  public final class Account {

    private long bytes;
    private int commands;
    private @Nullable Share share;

    private Account() {}

    public void add(CommandArguments command) {
      commands++;
      for (Rawable argument : command) {
        bytes += argument.getRaw().length;
      }
    }

    /** Returns the size of the commands' arguments. */
    public long bytes() {
      return bytes;
    }

    /** Reserves memory for the commands. If it returns false, they must be sent. */
    public boolean fits() {
      if (bytes < FREE_BYTES) {
        return true;
      }
      Share own = share;
      if (own == null) {
        own = new Share(this);
        shares.add(own);
        share = own;
      }
      long missing = bytes + (long) commands * COMMAND_BYTES - own.bytes.get();
      return missing <= 0 || reserve(own, Math.max(missing, FREE_BYTES));
    }

    /** Must be called once the object no longer keeps the commands. */
    public void clear() {
      bytes = 0;
      commands = 0;
      Share own = share;
      if (own != null) {
        share = null;
        own.clear();
        release(own);
      }
    }
  }
}
