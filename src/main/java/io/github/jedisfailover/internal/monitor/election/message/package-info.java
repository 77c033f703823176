/** The inputs and actions of a participant in node election. The package is pure. */
package io.github.jedisfailover.internal.monitor.election.message;
