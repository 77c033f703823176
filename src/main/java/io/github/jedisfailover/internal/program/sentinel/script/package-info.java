/** Runs the notification and reconfiguration scripts of the standalone monitor. */
package io.github.jedisfailover.internal.program.sentinel.script;
