/**
 * Compares the embedded monitors with Redis Sentinel during ordinary operations on real servers,
 * and node election with voters.
 *
 * <p>A {@code Scenario} consists of a {@code Setup} and an operator's steps. A {@code Run} executes
 * it with one kind of {@code Monitors} while an {@code Application} writes and keeps a {@code
 * Ledger}. A {@code Comparison} judges the two {@code Outcome}s of a {@code Pairing}, and {@code
 * SentinelComparisonIT} prints all comparisons as one {@code Table}.
 *
 * <p>The servers are not those of the test kit, because the kit disables save points and the delay
 * before a full resynchronization, and cannot change a server's release or address.
 */
package io.github.jedisfailover.comparison.sentinel;
