/**
 * Follows nodes that nobody monitors, and promotes one by hand.
 *
 * <p><b>Why</b> it only ever promotes when told to: without votes, two clients that each see
 * another half of the network would make two masters.
 */
package io.github.jedisfailover.internal.discovery.staticnodes;
