/** Plays an election in memory, so that the classes of a real one are loaded in advance. */
package io.github.jedisfailover.internal.monitor.election.warmup;
