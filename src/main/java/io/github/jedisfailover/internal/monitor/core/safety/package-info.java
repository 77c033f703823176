/** Applies the decision tables to a group, so that no command of a monitor destroys data. */
package io.github.jedisfailover.internal.monitor.core.safety;
