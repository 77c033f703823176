/**
 * Classifies a failed attempt: whether the command may have been applied, and what the failure says
 * about the node.
 */
package io.github.jedisfailover.internal.client.execution.failure;
