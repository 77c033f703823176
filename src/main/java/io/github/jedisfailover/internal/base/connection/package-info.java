/**
 * A connection to one server that another thread can cut: log-in, name, time-outs, TLS.
 *
 * <p><b>Why</b> apart from the monitor: observers and the command line ask servers too, and need no
 * monitor for it.
 */
package io.github.jedisfailover.internal.base.connection;
