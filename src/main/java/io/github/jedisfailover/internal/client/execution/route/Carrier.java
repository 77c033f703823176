package io.github.jedisfailover.internal.client.execution.route;

import org.jspecify.annotations.NullMarked;

/**
 * How an attempt that is eligible for a shared connection reaches its node: on that connection, or
 * through {@link PoolUntilShared}.
 */
@NullMarked
public interface Carrier {}
