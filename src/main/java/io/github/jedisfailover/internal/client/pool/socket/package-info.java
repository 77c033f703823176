/** The sockets of pooled connections: timeouts and the detection of a closed peer. */
package io.github.jedisfailover.internal.client.pool.socket;
