/**
 * Gets the topology from the monitors of other JVMs or from Redis Sentinels, and uses the latest
 * epoch.
 *
 * <p><b>Why</b> it weighs what voters say by its epoch: a client that believes the first Sentinel
 * that answers is moved back to the old master by a single one that lags behind. <b>Why</b> it does
 * not ask all of them at each event: hundreds of observers hear the same one.
 */
package io.github.jedisfailover.internal.discovery.observer;
