/** The sockets of pooled connections: timeouts, TLS, and the detection of a closed peer. */
package io.github.jedisfailover.internal.client.pool.socket;
