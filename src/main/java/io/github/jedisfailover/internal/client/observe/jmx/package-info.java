/**
 * A client as an MBean of the platform's server.
 *
 * <p>It needs the module java.management.
 *
 * <p><b>Why</b> the client is behind a small interface: this package neither knows how a switchover
 * is done, nor what a client is.
 */
package io.github.jedisfailover.internal.client.observe.jmx;
