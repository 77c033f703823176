/** Supplies the topology if node election is configured with only one address. */
package io.github.jedisfailover.internal.discovery.single;
