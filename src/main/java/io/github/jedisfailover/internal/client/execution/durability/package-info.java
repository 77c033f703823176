/** Makes writes durable: waits for replica acknowledgements, and checks the monitors' lease. */
package io.github.jedisfailover.internal.client.execution.durability;
