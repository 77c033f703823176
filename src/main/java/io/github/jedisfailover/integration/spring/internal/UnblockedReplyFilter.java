package io.github.jedisfailover.integration.spring.internal;

import io.lettuce.core.protocol.CommandHandler;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * Turns the error with which a demoted master ends a blocking command into a lost connection. The
 * command had no effect, and Lettuce resends it because it never receives the end of the error. The
 * filter follows RESP's framing to skip values.
 */
@NullMarked
final class UnblockedReplyFilter extends ChannelInboundHandlerAdapter {
  private static final String ERROR = "-UNBLOCKED force unblock";

  private final Runnable disconnect;
  private final char[] lineStart = new char[ERROR.length()];
  private int column;
  private long bytesToSkip;
  private boolean disconnected;

  UnblockedReplyFilter(Runnable disconnect) {
    this.disconnect = disconnect;
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    ByteBuf input = (ByteBuf) message;
    try {
      while (input.isReadable() && !disconnected) {
        int start = input.readerIndex();
        boolean found = readUntilError(input);
        context.fireChannelRead(input.retainedSlice(start, input.readerIndex() - start));
        if (found && !answersScript(context)) {
          disconnected = true;
          disconnect.run();
        }
      }
    } finally {
      input.release();
    }
  }

  private boolean readUntilError(ByteBuf input) {
    while (input.isReadable()) {
      if (bytesToSkip > 0) {
        int count = (int) Math.min(bytesToSkip, input.readableBytes());
        input.skipBytes(count);
        bytesToSkip -= count;
      } else if (completesError((char) input.readByte())) {
        return true;
      }
    }
    return false;
  }

  private boolean completesError(char next) {
    if (next == '\n') {
      // Bulk strings, verbatim strings and bulk errors start with their length.
      if ("$=!".indexOf(lineStart[0]) >= 0) {
        bytesToSkip = Long.parseLong(String.valueOf(lineStart, 1, column - 2));
      }
      column = 0;
    } else if (column < lineStart.length) {
      lineStart[column] = next;
      column++;
      return column == lineStart.length && ERROR.equals(String.valueOf(lineStart));
    }
    return false;
  }

  /** A script never blocks, but can return any text as an error. */
  private static boolean answersScript(ChannelHandlerContext context) {
    return Optional.ofNullable(context.pipeline().get(CommandHandler.class))
        .map(lettuce -> lettuce.getStack().peek())
        .filter(command -> command.getType().toString().matches("(EVAL|FCALL).*"))
        .isPresent();
  }
}
