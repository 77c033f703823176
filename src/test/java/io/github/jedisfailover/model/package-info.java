/**
 * A seeded, model-based test of the client on real servers. {@code ClientModelIT} is the entry.
 *
 * <p>A seed determines a {@code Scenario}: the client's {@code Setup}, a sequence of phases with
 * one {@code Fault} each, and a random {@code Program} for each thread. Every reply is checked
 * against a model of the keys that it concerns. After each phase the deployment is repaired and its
 * data are checked against the same models. A scenario without faults is also replayed with plain
 * Jedis on a single server. {@code Guarantees} states what the manual guarantees in each case.
 *
 * <p>With a client-side cache, each thread also rereads the keys that it uses. A read that the
 * cache serves is checked strictly even during faults, and {@code CacheAudit} checks what remains
 * cached.
 *
 * <p>Some scenarios end with trials. A {@code Trial} holds one fault while clients with different
 * {@code ReadStyle}s read, and checks the guarantees for reads that hold during that fault. Two
 * other trials check that slow reads run once, and that a stall of the master loses no message.
 * {@code InterruptTrial} checks that an interrupt affects only its own call.
 *
 * <p>Uses public packages and the test kit only.
 *
 * <p><b>Why</b> random programs: tests of single features miss the faults that occur only where
 * features meet. A general linearizability checker was rejected because most keys here have one
 * writer, for which a range of possible values is exact and takes constant time per command.
 */
package io.github.jedisfailover.model;
