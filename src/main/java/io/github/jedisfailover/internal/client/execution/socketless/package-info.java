/**
 * Runs the calls of Jedis' own types on the client: the objects of {@code asPool()}, the pipelines
 * and transactions of {@code RedisClient}, and Spring's connection up to Boot 4.0.
 *
 * <p><b>Why</b> their connections have no socket: a socket ties an object to one server, so its
 * calls could be neither routed nor retried. Only state on the server needs one, and only while it
 * lasts.
 */
package io.github.jedisfailover.internal.client.execution.socketless;
