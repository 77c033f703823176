/**
 * The {@code settle} command, with which an operator chooses the master where the monitors cannot.
 */
package io.github.jedisfailover.internal.program.cli.settle;
