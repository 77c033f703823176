/**
 * The command {@code init}, which writes the files of a group from the templates in this package's
 * resources. It may import the console and the base packages.
 *
 * <p><b>Why</b> it only writes files: operators can review them and hand them to a configuration
 * tool, and the command needs no access to the hosts.
 */
package io.github.jedisfailover.internal.program.cli.init;
