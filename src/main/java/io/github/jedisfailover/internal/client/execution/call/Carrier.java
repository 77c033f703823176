package io.github.jedisfailover.internal.client.execution.call;

import org.jspecify.annotations.NullMarked;

/**
 * How an attempt that is eligible for a shared connection reaches its node.
 *
 * @param <T> the reply
 */
@NullMarked
sealed interface Carrier<T> permits SharedAttempt, PoolUntilShared {}
