/**
 * The immutable values that enter and leave the state machine: inputs, actions, views and stored
 * state.
 */
package io.github.jedisfailover.internal.monitor.core.message;
