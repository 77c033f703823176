/** Checks the nodes and monitors while a client starts, so that a failed start names its cause. */
package io.github.jedisfailover.internal.discovery.startup;
