/**
 * The mutable state of the state machine. Only the core may use it, which {@code ArchitectureTest}
 * enforces.
 */
package io.github.jedisfailover.internal.monitor.core.state;
