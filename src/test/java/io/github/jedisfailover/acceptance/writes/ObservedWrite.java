package io.github.jedisfailover.acceptance.writes;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.acceptance.writes.CommandProxy.Breakpoint;
import io.github.jedisfailover.acceptance.writes.CommandProxy.Exchange;
import io.github.jedisfailover.config.Durability;
import io.github.jedisfailover.testsupport.SharedCounts;
import java.util.List;
import java.util.concurrent.Future;
import java.util.function.ToLongFunction;

/** Sends one write along a path, and records what its caller sees. */
final class ObservedWrite {
  static final String KEY = "observed";
  private static final String WARM_UP = "warm-up";

  /**
   * The write has missed its path. If the machine stalls after the warm-up, the client checks the
   * idle shared connection, and uses the pool meanwhile.
   */
  static final class NotMultiplexed extends AssertionError {
    private static final long serialVersionUID = 1;

    NotMultiplexed(int used, int shared) {
      super("The write used port " + used + ", but the last multiplexed write used " + shared);
    }
  }

  private final WriteStage stage;
  private final WritePath path;
  private final SharedCounts counts = new SharedCounts();
  private final ToLongFunction<String> append;
  private Future<Object> call;

  ObservedWrite(WriteStage stage, WritePath path, Durability durability) {
    this.stage = stage;
    this.path = path;
    append = path.open(stage, durability, counts);
  }

  /** Writes another key, so that the path has its connection. */
  void warmUp() {
    if (path.isMultiplexed()) {
      counts.repeatUntilShared(() -> append.applyAsLong(WARM_UP));
    } else {
      append.applyAsLong(WARM_UP);
    }
    stage.awaitReplicated();
  }

  void start() {
    call = stage.start(this::replyOrException);
  }

  private Object replyOrException() {
    try {
      return append.applyAsLong(KEY);
    } catch (RuntimeException e) {
      return e;
    }
  }

  /** Starts the write after a warm-up, and holds it at the command with this name or argument. */
  Breakpoint holdAt(String word) throws Exception {
    warmUp();
    Breakpoint breakpoint = stage.proxy.breakAt(word);
    start();
    int connection = breakpoint.awaitRequest().connection();
    if (path.isMultiplexed()) {
      List<Exchange> earlier = stage.proxy.exchanges(WARM_UP);
      int shared = earlier.get(earlier.size() - 1).request().connection();
      if (connection != shared) {
        throw new NotMultiplexed(connection, shared);
      }
    } else {
      assertThat(counts.shared()).as("multiplexed calls").isZero();
    }
    return breakpoint;
  }

  /** Holds the write at the command that changes the data. */
  Breakpoint holdAtCommit() throws Exception {
    return holdAt(path.isTransaction() ? "EXEC" : KEY);
  }

  /** Returns the started call, whose result is the reply or the exception. */
  Future<Object> call() {
    return call;
  }
}
