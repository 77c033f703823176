/** Supplies the topology and the lease of a client that takes part in node election. */
package io.github.jedisfailover.internal.discovery.election;
