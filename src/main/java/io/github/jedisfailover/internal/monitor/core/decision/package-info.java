/**
 * The stateless decisions: which node is master, which replica is promoted, and which nodes may be
 * overwritten.
 */
package io.github.jedisfailover.internal.monitor.core.decision;
