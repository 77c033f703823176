/**
 * Agreement among the monitors: SDOWN and ODOWN, hello messages, votes, and the switch to a new
 * master.
 */
package io.github.jedisfailover.internal.monitor.core.quorum;
