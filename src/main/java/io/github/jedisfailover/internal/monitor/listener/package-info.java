/**
 * The port of a monitor: takes connections, reads requests, sends answers and events.
 *
 * <p><b>Why</b> a thread per connection: a voter has a few dozen, and blocking sockets bring TLS. A
 * selector with its own state machine for TLS would cost more than it saves. What the state machine
 * has to answer is asked through {@link
 * io.github.jedisfailover.internal.monitor.listener.RunningCore}.
 */
package io.github.jedisfailover.internal.monitor.listener;
