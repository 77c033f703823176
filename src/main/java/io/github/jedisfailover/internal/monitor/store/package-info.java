/**
 * Stores a monitor's identity, epochs and votes, and the files of a standalone process, so that
 * they survive a crash.
 *
 * <p><b>Why</b> a file is replaced atomically and flushed before its content is announced: if a
 * monitor sends a vote and then loses it, two leaders can be elected.
 */
package io.github.jedisfailover.internal.monitor.store;
