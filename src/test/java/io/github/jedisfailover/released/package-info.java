/**
 * Tests backward compatibility. Programs that follow the manual of the latest release keep working,
 * a rolling upgrade from that release works in both directions, and the stored files of every
 * release stay readable.
 *
 * <p>The latest release comes from its commit, so a new release needs no copies. Stored files are
 * committed fixtures. The names of settings, metrics and flags are committed lists, so that each
 * change that users can see appears as one line in the diff.
 *
 * <p>To record new names, run {@code mvn test -Dtest='Released*' -Dreleased.add=true}. It never
 * removes a line.
 */
package io.github.jedisfailover.released;
