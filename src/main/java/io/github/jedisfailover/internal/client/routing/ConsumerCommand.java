package io.github.jedisfailover.internal.client.routing;

import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.CommandArguments;

/** Classifies the commands of a stream consumer by the effect of a retry after a lost reply. */
@NullMarked
public enum ConsumerCommand {
  /** Only the reply can differ. */
  ACKNOWLEDGEMENT,

  /** The entries of the lost reply stay pending. */
  PENDING_READ,

  /** The entries of the lost reply are lost, but the read was probably still waiting for some. */
  BLOCKING_NOACK_READ,

  OTHER;

  public static ConsumerCommand of(CommandArguments command) {
    return switch (CommandNames.name(command)) {
      case "XACK", "XACKDEL" -> ACKNOWLEDGEMENT;
      case "XREADGROUP" -> ofGroupRead(command);
      default -> OTHER;
    };
  }

  private static ConsumerCommand ofGroupRead(CommandArguments command) {
    int i = 1;
    while (i < command.size()) {
      String option = CommandNames.upper(command, i);
      if (option.equals("STREAMS")) {
        return PENDING_READ;
      }
      if (option.equals("NOACK")) {
        return BlockingWait.of(command).isPresent() ? BLOCKING_NOACK_READ : OTHER;
      }
      i += option.equals("GROUP") ? 3 : 1;
    }
    return OTHER;
  }

  /** A slow server still runs a read that has timed out, so each retry would lose more entries. */
  public boolean allowsRetry(boolean timedOut) {
    return this == BLOCKING_NOACK_READ ? !timedOut : this != OTHER;
  }
}
