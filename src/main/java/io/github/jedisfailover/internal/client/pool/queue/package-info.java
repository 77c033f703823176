/** The queue in front of a Commons pool, in which callers wait for a free connection. */
package io.github.jedisfailover.internal.client.pool.queue;
