/**
 * Reads how a node authenticates, for the monitors and the command line. It uses {@code base} and
 * the core's messages.
 *
 * <p><b>Why.</b> The replies contain passwords and their hashes. They are reduced to booleans here,
 * because the core's inputs may be logged.
 */
package io.github.jedisfailover.internal.monitor.auth;
