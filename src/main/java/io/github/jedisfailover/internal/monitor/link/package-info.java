/**
 * The connections of a monitor to nodes and to other voters: each carries out orders one after the
 * other, and tells the state machine what came of them.
 *
 * <p><b>Why</b> one blocking connection per thread: Jedis' connections bring TLS and every kind of
 * log-in, and a monitor has few links. Nothing here decides.
 */
package io.github.jedisfailover.internal.monitor.link;
