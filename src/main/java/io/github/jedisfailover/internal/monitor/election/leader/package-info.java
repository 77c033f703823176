/**
 * Wins an election and leads for one term. Only this package changes registers and roles on the
 * nodes.
 */
package io.github.jedisfailover.internal.monitor.election.leader;
