/** Keeps the sockets of sent writes open while their master does not respond. */
package io.github.jedisfailover.internal.client.pool.stall;
