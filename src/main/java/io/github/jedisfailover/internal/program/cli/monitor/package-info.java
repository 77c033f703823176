/**
 * The command {@code monitor}: a client that takes part in node election without an application.
 *
 * <p><b>Why</b> it runs the public client and not the election alone: the Sentinel port, the health
 * report and the log are then the same as in an application.
 */
package io.github.jedisfailover.internal.program.cli.monitor;
