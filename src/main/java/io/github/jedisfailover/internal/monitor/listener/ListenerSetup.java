package io.github.jedisfailover.internal.monitor.listener;

import io.github.jedisfailover.config.ListenerConfig;
import io.github.jedisfailover.topology.NodeAddress;

/**
 * Where a listener listens, and for whom.
 *
 * @param address as it is told to others
 * @param sockets taken already
 * @param facts what it can tell of the process around it
 * @param keepAliveSeconds as {@code tcp-keepalive}
 */
public record ListenerSetup(
    NodeAddress address,
    ListenerConfig config,
    ListenerSockets sockets,
    ListenerAccess access,
    ListenerFacts facts,
    int keepAliveSeconds) {}
