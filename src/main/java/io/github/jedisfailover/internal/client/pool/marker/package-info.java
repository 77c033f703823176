/** The key and the commands with which a later master proves that it lacks a write. */
package io.github.jedisfailover.internal.client.pool.marker;
