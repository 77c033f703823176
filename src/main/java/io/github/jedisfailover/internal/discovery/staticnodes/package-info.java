/**
 * Discovers the topology of nodes that have no monitors, and supports manual promotion.
 *
 * <p><b>Why</b> it promotes a node only on request: without an election, two clients on different
 * sides of a network partition would cause a split brain.
 */
package io.github.jedisfailover.internal.discovery.staticnodes;
