package io.github.jedisfailover.model;

import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;

/** A master, two replicas, and the monitors outside the application. */
interface Deployment extends AutoCloseable {
  RedisGroup group();

  Endpoints endpoints();

  /** Ends all faults, and waits until the nodes and the monitors are healthy. */
  void heal();

  /** Returns when the monitors know the new master. */
  void switchover();

  /** Waits until there is one master, which is not the given node, and the monitors know it. */
  void awaitMasterOtherThan(RedisNode old);

  /** Makes the client that a phase needs the leader. This applies only to node election. */
  default void chooseLeader(LeaderFault fault, Application application) {}

  /** Runs an action while the chosen leader fails. */
  default void withFailingLeader(LeaderFault fault, Runnable action) {
    action.run();
  }

  @Override
  void close();
}
