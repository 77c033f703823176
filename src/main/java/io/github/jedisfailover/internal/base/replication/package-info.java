/** Defines which replicas must have a write, for both the monitors and the client. Pure. */
package io.github.jedisfailover.internal.base.replication;
