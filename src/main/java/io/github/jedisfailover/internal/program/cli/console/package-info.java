/** Output and exit statuses of the command line: tables, JSON and wrapped text. */
package io.github.jedisfailover.internal.program.cli.console;
