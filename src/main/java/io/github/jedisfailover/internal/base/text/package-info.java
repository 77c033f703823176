/**
 * Texts that servers and people write, read into values: replies to INFO, addresses, numbers,
 * durations.
 *
 * <p>No I/O, clock, thread, lock, randomness or logging.
 *
 * <p><b>Why</b> below all other rooms: pools, monitors, the command line and the test kit read the
 * same words. What a missing word stands for is for each of them to say, and they differ.
 */
package io.github.jedisfailover.internal.base.text;
