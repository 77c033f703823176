/**
 * Finds the master for a client. This package has the interfaces and queries that the topology
 * sources share, and the subpackages have the sources.
 *
 * <p><b>Why</b> small interfaces beside {@code TopologySource}: that one is API and can be an
 * application's own, which neither switches masters nor tells what its voters say.
 */
package io.github.jedisfailover.internal.discovery;
