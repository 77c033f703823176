/**
 * Parsers for the texts of servers and operators: INFO replies, error replies, addresses, numbers,
 * durations.
 *
 * <p>No I/O, clock, thread, lock, randomness or logging.
 *
 * <p><b>Why</b> below all other packages: pools, monitors, the command line and the test kit parse
 * the same texts. Each of them decides what a missing value means, and their decisions differ.
 */
package io.github.jedisfailover.internal.base.text;
