/**
 * Runs one command: routes it, repeats it where that is safe, and says what became of it where it
 * is not.
 *
 * <p><b>Why</b> one path for all attempts: a shortcut for the first one needs its own copy of each
 * rule. The state for retries is created only at the first failure. Resilience4j counts attempts
 * and spaces them; the waiting is ours, because news of the topology must end it.
 */
package io.github.jedisfailover.internal.client.execution;
