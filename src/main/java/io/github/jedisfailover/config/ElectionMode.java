package io.github.jedisfailover.config;

import org.jspecify.annotations.NullMarked;

/** How the embedded monitors agree on a failover. All JVMs of a group use the same mode. */
@NullMarked
public enum ElectionMode {
  /**
   * A fixed list of monitors votes, as Redis Sentinels do. Each voter needs a stable address, a
   * port and a state directory. The voters can promote the last surviving node.
   */
  VOTERS,

  /**
   * The Redis nodes elect one of the clients as the leader, which stores its state on them. JVMs
   * need no address, port or disk, and any number of them may run. The group needs at least three
   * nodes, and a failover needs a majority of them and at least one running client.
   *
   * <p>With exactly one address, the client uses that server without failover and ignores the
   * monitor settings. It refuses a server that belongs to a group.
   */
  NODES
}
