/**
 * What node election stores in and publishes on the nodes, and what a set of registers proves. The
 * package is pure. Participants of different releases exchange these formats, so a reader skips the
 * lines that it does not know.
 */
package io.github.jedisfailover.internal.monitor.election.register;
