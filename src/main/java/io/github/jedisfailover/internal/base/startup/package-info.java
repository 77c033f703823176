/**
 * Lets a client start under adverse conditions. For a JVM with little CPU, it measures how long the
 * JVM could run, and postpones rehearsals. In a static initializer or under the application's lock,
 * it has the building thread run the callbacks that other threads cannot run yet.
 *
 * <p>Why: a start consists mostly of class loading, which takes ten times as long with a tenth of a
 * core. Late wake-ups show this on every platform, whereas the statistics of a cgroup cover only
 * quotas on Linux.
 *
 * <p>The results of a blocked callback are kept until a probe's call returns. The end of {@code
 * build()} would be too early for the initializer's own calls, and a fixed time would delay rotated
 * credentials.
 */
package io.github.jedisfailover.internal.base.startup;
