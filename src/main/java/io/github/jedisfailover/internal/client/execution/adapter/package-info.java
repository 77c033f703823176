/**
 * Implements the interfaces that Jedis expects: connection providers, iterations and {@code Jedis}
 * objects.
 */
package io.github.jedisfailover.internal.client.execution.adapter;
