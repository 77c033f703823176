/**
 * Where snapshots come from: here the source that a monitor in this JVM feeds, and what all sources
 * can be asked for.
 *
 * <p><b>Why</b> small interfaces beside {@code TopologySource}: that one is API and can be an
 * application's own, which neither switches masters nor tells what its voters say.
 */
package io.github.jedisfailover.internal.discovery;
