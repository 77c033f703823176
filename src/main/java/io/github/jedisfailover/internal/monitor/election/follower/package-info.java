/**
 * Gives the client its topology and its acknowledgers, from heartbeats and surveys. Every
 * participant follows, also while it leads. This package changes no register and no role.
 */
package io.github.jedisfailover.internal.monitor.election.follower;
