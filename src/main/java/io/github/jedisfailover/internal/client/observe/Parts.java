package io.github.jedisfailover.internal.client.observe;

import io.github.jedisfailover.config.FailoverConfig;
import io.github.jedisfailover.internal.base.runtime.TopologyHub;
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
 * @param slowReplicas describes the replicas that lose their turns
 */
public record Parts(
    Supplier<FailoverConfig> settings,
    TopologyHub topology,
    TopologySource source,
    NodePools pools,
    Probes probes,
    CallWatch calls,
    ClientCache cache,
    BooleanSupplier closed,
    Supplier<List<String>> threadProblems,
    Supplier<List<String>> slowReplicas) {}
