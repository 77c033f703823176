/**
 * Files that survive a crash: identity, epochs and votes of a monitor, and the files of a process.
 *
 * <p><b>Why</b> a file is replaced as a whole and flushed before anybody hears of what is in it: a
 * vote that was told and is forgotten can elect two leaders.
 */
package io.github.jedisfailover.internal.monitor.store;
