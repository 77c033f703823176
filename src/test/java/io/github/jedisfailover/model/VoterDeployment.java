package io.github.jedisfailover.model;

import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.ReplicatedRedis;
import java.util.List;
import java.util.Optional;

/** A deployment with three voters in this JVM. */
final class VoterDeployment implements Deployment {
  private final ReplicatedRedis redis;

  VoterDeployment(Setup setup) {
    redis =
        ReplicatedRedis.builder()
            .copies(setup.copies())
            .downAfter(setup.downAfter())
            .serverArguments(Setup.SERVER_ARGUMENTS.toArray(String[]::new))
            .start();
  }

  @Override
  public RedisGroup group() {
    return redis.group();
  }

  @Override
  public Endpoints endpoints() {
    return new Endpoints(
        redis.masterName(),
        List.of(redis.group().addresses()),
        redis.monitorAddresses(),
        Optional.of(redis.monitors().get(0).monitor()));
  }

  @Override
  public void heal() {
    redis.heal();
  }

  @Override
  public void switchover() {
    redis.switchover();
  }

  @Override
  public void awaitMasterOtherThan(RedisNode old) {
    redis.awaitMasterOtherThan(old);
  }

  @Override
  public void close() {
    redis.close();
  }
}
