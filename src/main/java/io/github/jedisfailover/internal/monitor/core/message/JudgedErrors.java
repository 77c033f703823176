package io.github.jedisfailover.internal.monitor.core.message;

import org.jspecify.annotations.NullMarked;

/**
 * The counters up to which a leader has judged the errors of a replica's process. The next leader
 * judges only their growth, because the master that explained the earlier errors may be gone.
 */
@NullMarked
public record JudgedErrors(String runId, ErrorCounts counts) {}
