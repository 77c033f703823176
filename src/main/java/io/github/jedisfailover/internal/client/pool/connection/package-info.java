/**
 * One connection to a node and its state, including the reset of a borrowed connection that is
 * returned.
 */
package io.github.jedisfailover.internal.client.pool.connection;
