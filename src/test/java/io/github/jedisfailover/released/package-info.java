/**
 * Tests backward compatibility. Programs, configuration files, dashboards and scripts keep working,
 * stored files stay readable, and voters of consecutive versions work together. Names are compared
 * with committed lists. Files and messages are compared with those that a release wrote.
 *
 * <p><b>Why</b> lists instead of a comparison with an older jar: each change that users can see
 * appears as one line in the diff, and nothing has to be downloaded.
 *
 * <p>To record new names, run {@code mvn test -Dtest='Released*' -Dreleased.add=true}. It never
 * removes a line.
 */
package io.github.jedisfailover.released;
