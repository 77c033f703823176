package io.github.jedisfailover.internal.client.observe;

import io.github.jedisfailover.internal.base.runtime.TopologyHub;
import io.github.jedisfailover.internal.base.settings.ResolvedConfig;
import io.github.jedisfailover.internal.client.cache.ClientCache;
import io.github.jedisfailover.internal.client.execution.stats.CallWatch;
import io.github.jedisfailover.internal.client.pool.NodePools;
import io.github.jedisfailover.internal.client.probe.Probes;
import io.github.jedisfailover.topology.TopologySource;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * What there is to look at.
 *
 * @param settings in force
 * @param cache {@code null} without client-side caching
 * @param closed whether the client was closed
 * @param threadProblems describes the threads that keep failing
 * @param blockedWrites says why writes wait for replicas; empty if they do not
 * @param slowReplicas describes the replicas that lose their turns
 */
public record Parts(
    Supplier<ResolvedConfig> settings,
    TopologyHub topology,
    TopologySource source,
    NodePools pools,
    Probes probes,
    CallWatch calls,
    ClientCache cache,
    BooleanSupplier closed,
    Supplier<List<String>> threadProblems,
    Supplier<String> blockedWrites,
    Supplier<List<String>> slowReplicas) {}
