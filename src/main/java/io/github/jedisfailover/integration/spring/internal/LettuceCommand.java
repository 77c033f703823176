package io.github.jedisfailover.integration.spring.internal;

import io.github.jedisfailover.internal.base.jedis.DriverWrites;
import io.lettuce.core.protocol.RedisCommand;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Describes one of Lettuce's commands to the client. */
@NullMarked
record LettuceCommand(RedisCommand<?, ?, ?> command) implements DriverWrites.Command {
  @Override
  public byte[] name() {
    return command.getType().getBytes();
  }

  /** Lettuce reveals the arguments only as a sequence of bulk strings. */
  @Override
  public List<byte[]> arguments() {
    List<byte[]> arguments = new ArrayList<>();
    ByteBuf encoded = Unpooled.buffer();
    try {
      if (command.getArgs() != null) {
        command.getArgs().encode(encoded);
      }
      while (encoded.isReadable()) {
        int digits = encoded.skipBytes(1).bytesBefore((byte) '\r');
        String length = encoded.readCharSequence(digits, StandardCharsets.US_ASCII).toString();
        byte[] argument = new byte[Integer.parseInt(length)];
        encoded.skipBytes(2).readBytes(argument).skipBytes(2);
        arguments.add(argument);
      }
      return arguments;
    } finally {
      encoded.release();
    }
  }
}
