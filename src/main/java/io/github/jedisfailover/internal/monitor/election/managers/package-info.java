/** Decides whether Sentinels or voters manage the group, or are outdated. The package is pure. */
package io.github.jedisfailover.internal.monitor.election.managers;
