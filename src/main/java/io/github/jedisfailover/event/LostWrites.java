package io.github.jedisfailover.event;

import io.github.jedisfailover.topology.NodeAddress;
import java.time.Instant;
import org.jspecify.annotations.NullMarked;

/**
 * Reports that a new master lacks writes that this client has acknowledged. Only the writes that
 * {@code retryWrites} gives a marker are covered, so the absence of a report proves nothing.
 *
 * <p>This type is no {@link FailoverEvent}, so that a switch over those events stays exhaustive.
 *
 * @param client the name of the client
 * @param at when the loss was found
 * @param master the master that lacks the writes
 * @param writes an estimate of the number of commands, including those that changed nothing
 * @param from the writes were acknowledged after this time
 * @param until the writes were acknowledged before this time
 * @param proven whether the master provably lacks at least one of them. If {@code false}, it only
 *     lacks their marker key, which a flush or an eviction also removes.
 */
@NullMarked
public record LostWrites(
    String client,
    Instant at,
    NodeAddress master,
    long writes,
    Instant from,
    Instant until,
    boolean proven) {}
