/**
 * Executes an operator's commands: {@code SENTINEL MONITOR}, {@code SET}, {@code RESET}, {@code
 * FAILOVER} and {@code SETTLE}.
 */
package io.github.jedisfailover.internal.monitor.core.operator;
