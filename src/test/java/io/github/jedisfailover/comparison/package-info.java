/**
 * A program that runs this client and others through the same faults and prints measurements.
 *
 * <p>Uses public packages, the test kit and the other clients.
 *
 * <p><b>Why</b> it asserts no limits: the duration of a failover depends on the machine. The
 * acceptance tests check the guarantees that hold on every machine.
 */
package io.github.jedisfailover.comparison;
