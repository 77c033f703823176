/**
 * Runs a monitor inside an application: its setup, its groups, and the snapshots that it gives to
 * the clients.
 */
package io.github.jedisfailover.internal.monitor.embedded;
