/**
 * Tracks which replicas may have acknowledged writes, so that a promotion loses no {@code
 * replicated} write.
 */
package io.github.jedisfailover.internal.monitor.core.durability;
