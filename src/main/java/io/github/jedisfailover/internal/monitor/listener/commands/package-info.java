/**
 * What a monitor answers: every command that it serves, in the words of Redis Sentinel.
 *
 * <p>No I/O, clock, thread, lock, chance or logging.
 *
 * <p><b>Why</b> pure: a request is a list of words and an answer a value, so each command is tested
 * against a captured reply without a socket. What a command has to know of the server around it, it
 * asks {@link io.github.jedisfailover.internal.monitor.listener.commands.ServerContext}.
 */
package io.github.jedisfailover.internal.monitor.listener.commands;
