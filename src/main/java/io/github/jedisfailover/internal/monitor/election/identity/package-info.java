/**
 * Separates the three things that an address can stand for in node election. The package is pure.
 *
 * <ul>
 *   <li>A node's <em>identity</em> is its run ID while a process runs, and its label across
 *       restarts. The record names each node by one address, which all clients share.
 *   <li>A <em>route</em> is the address at which one client reaches the node. {@code NodeMap}
 *       derives the routes. Only the client's connections and its topology use them.
 *   <li>A <em>replication address</em> is the one at which the other servers reach the node. {@code
 *       ReplicationAddresses} chooses it for {@code REPLICAOF}.
 * </ul>
 */
package io.github.jedisfailover.internal.monitor.election.identity;
