/** What the pools remember about their nodes: replication, logins and reads that may still run. */
package io.github.jedisfailover.internal.client.pool.history;
