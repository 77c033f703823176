package io.github.jedisfailover.internal.client.pool.socket;

import io.github.jedisfailover.internal.base.runtime.DaemonThreads;
import io.github.jedisfailover.internal.base.runtime.InterruptFlag;
import io.github.jedisfailover.internal.base.runtime.VirtualThreads;
import java.io.IOException;
import java.io.InputStream;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import org.jspecify.annotations.NullMarked;

/**
 * Reads from a socket on behalf of a virtual thread, whose interrupt would close that socket. Each
 * waiting read uses one temporary platform thread. A second virtual thread could not run while the
 * callers pin all carriers.
 */
@NullMarked
final class UninterruptibleReads {
  private static final Executor READERS = DaemonThreads.temporary("commit-reader");

  private UninterruptibleReads() {}

  /** Works like {@link InputStream#read(byte[], int, int)}, and preserves the interrupt flag. */
  static int read(InputStream in, byte[] into, int offset, int length) throws IOException {
    if (!VirtualThreads.is(Thread.currentThread()) || in.available() > 0) {
      return in.read(into, offset, length);
    }
    FutureTask<Integer> read = new FutureTask<>(() -> in.read(into, offset, length));
    try {
      READERS.execute(read);
    } catch (OutOfMemoryError e) {
      read.run(); // No thread can be started.
    }
    boolean interrupted = false;
    try {
      while (true) {
        try {
          return read.get();
        } catch (InterruptedException e) {
          interrupted = true;
        }
      }
    } catch (ExecutionException e) {
      throw e.getCause() instanceof IOException failure ? failure : new IOException(e);
    } finally {
      InterruptFlag.restore(interrupted);
    }
  }
}
