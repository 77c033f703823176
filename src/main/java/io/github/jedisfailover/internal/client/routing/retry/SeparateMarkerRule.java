package io.github.jedisfailover.internal.client.routing.retry;

import io.github.jedisfailover.internal.client.routing.SharedCommands;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.CommandArguments;

/**
 * Decides whether a write must wait for the reply to its marker.
 *
 * <p>Valkey 9 parses commands ahead. If it has received only a part of the command behind a paused
 * one, it does not resume that command after the pause (valkey-io/valkey#4531). A marker would put
 * each large write into that position.
 */
@NullMarked
public final class SeparateMarkerRule {
  /** Jedis sends this much in one packet: its buffer, without the header of a command. */
  private static final int PACKET_BYTES = 8192 - 8;

  /** An upper bound for the query that follows a replicated write. */
  private static final int CHECK_BYTES = 512;

  private SeparateMarkerRule() {}

  /**
   * @param release the server's name and version, such as {@code valkey 9.1.0}
   */
  public static boolean applies(String release, int markerBytes, CommandArguments write) {
    return affects(release) && !fitsWithChecks(markerBytes + SharedCommands.bytes(write));
  }

  /** Returns whether servers of this release have the fault. */
  public static boolean affects(String release) {
    return release.startsWith("valkey 9.0.") || release.startsWith("valkey 9.1.");
  }

  /** Returns whether commands of this size share one packet with the checks of their durability. */
  public static boolean fitsWithChecks(long bytes) {
    return bytes + CHECK_BYTES <= PACKET_BYTES;
  }
}
