package io.github.jedisfailover.testsupport;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.testing.ReplicatedRedis;

/** Loads the classes of monitors and a client, which the build archives for {@link ChildJvm}. */
public final class ChildJvmRehearsal {
  private ChildJvmRehearsal() {}

  public static void main(String[] arguments) {
    try (ReplicatedRedis redis = ReplicatedRedis.start()) {
      RedisFailoverClient client = redis.client();
      client.set("key", "before");
      redis.awaitMasterOtherThan(redis.killMaster());
      client.get("key");
      client.health();
    }
  }
}
