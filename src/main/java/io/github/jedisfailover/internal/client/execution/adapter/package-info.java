/** Implements the interfaces that Jedis expects: connection providers and iterations. */
package io.github.jedisfailover.internal.client.execution.adapter;
