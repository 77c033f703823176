/**
 * Translates a client's topology into Sentinel's replies and events, for the read-only Sentinel
 * port of node election.
 *
 * <p>It uses no I/O, clock, threads, locks, randomness or logging.
 *
 * <p><b>Why</b> the client's topology and not the leader's core: every client has a topology, also
 * one that never leads, and it holds the addresses by which this host reaches the nodes.
 */
package io.github.jedisfailover.internal.monitor.port;
