/** Gets the topology from a monitor in this JVM. */
package io.github.jedisfailover.internal.discovery.embedded;
