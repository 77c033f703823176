package io.github.jedisfailover.internal.monitor.election.register;

import org.jspecify.annotations.NullMarked;

/**
 * A promotion of a replica that a leader carried out, but did not commit. {@code INFO} shows only a
 * node's last promotion, so later leaders need this to compare its offset with those of the others.
 *
 * @param replicationId the ID that the promotion created
 * @param former the ID that it succeeded
 * @param offset how far it continues the former ID
 */
@NullMarked
public record Promotion(String replicationId, String former, long offset) {}
