/**
 * The only owner of time, threads and chance, and of the way to the application's log.
 *
 * <p><b>Why</b> one place: decisions elsewhere take the time as an argument, so a simulation can
 * run hours in seconds and replay them, and every thread has a name, an owner and an end. What is
 * the application's own may block, so it runs on threads that no failover waits for.
 */
package io.github.jedisfailover.internal.base.runtime;
