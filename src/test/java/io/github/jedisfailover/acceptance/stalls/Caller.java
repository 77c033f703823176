package io.github.jedisfailover.acceptance.stalls;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.HandFedSource;
import io.github.jedisfailover.testsupport.SharedCounts;

/**
 * A client that writes in one way. It has no other traffic, which could detect a fault for it.
 *
 * @param name the name of its connections and of its key
 */
record Caller(
    String name,
    WritePath path,
    RedisFailoverClient redis,
    HandFedSource source,
    SharedCounts counts) {

  /** Opens the connection that the next write uses. */
  void warmUp() {
    Runnable write = () -> path.increment(redis, "warm-up");
    if (path.isShared()) {
      counts.repeatUntilShared(write);
    } else {
      write.run();
    }
  }
}
