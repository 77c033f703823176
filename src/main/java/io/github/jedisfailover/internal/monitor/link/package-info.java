/**
 * Connects a monitor to the nodes and to the other monitors. Each connection executes commands in
 * order and reports the results to the state machine.
 *
 * <p><b>Why</b> one blocking connection per thread: Jedis' connections bring TLS and every kind of
 * log-in, and a monitor has few links. Nothing here decides.
 */
package io.github.jedisfailover.internal.monitor.link;
