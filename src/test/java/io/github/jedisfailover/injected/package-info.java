/**
 * Injects faults where a client calls sockets, pools, threads, the clock and application code.
 *
 * <p><b>Why</b> this is separate from the other tests: the injection points are woven into the
 * classes as they are loaded, so everything runs in a separate class loader.
 */
package io.github.jedisfailover.injected;
