/**
 * Connects to the nodes and monitors of a deployment, and collects their state for the commands.
 */
package io.github.jedisfailover.internal.program.cli.deployment;
