/**
 * Lets a JVM with little CPU start: measures how long it could run, and postpones rehearsals.
 *
 * <p>Why: a start consists mostly of class loading, which takes ten times as long with a tenth of a
 * core. Late wake-ups show this on every platform, whereas the statistics of a cgroup cover only
 * quotas on Linux.
 */
package io.github.jedisfailover.internal.base.startup;
