/** Writes the log of the standalone monitor in the format of Redis Sentinel. */
package io.github.jedisfailover.internal.program.sentinel.log;
