/** The settings of the state machine and of each monitored master. */
package io.github.jedisfailover.internal.monitor.core.settings;
