package io.github.jedisfailover.internal.base.jedis;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Random;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.util.RedisOutputStream;

class CommandWriterTest {
  private final ByteArrayOutputStream actual = new ByteArrayOutputStream();
  private final ByteArrayOutputStream expected = new ByteArrayOutputStream();
  private final CommandWriter writer = new CommandWriter(actual);
  private final Random random = new Random(1);

  @Test
  void randomCommandsAreEncodedAsJedisEncodesThem() throws IOException {
    for (int i = 0; i < 2_000; i++) {
      write(random.nextInt(1 << random.nextInt(8)), random.nextInt(1 << random.nextInt(11)));
    }
    writer.flush();
    assertThat(actual.toByteArray()).isEqualTo(expected.toByteArray());
  }

  @Test
  void commandsAroundTheSizeOfTheBufferStayInOrder() throws IOException {
    for (int length = 16_300; length < 16_400; length++) {
      write(1, length);
      write(1, 0);
    }
    writer.flush();
    assertThat(actual.toByteArray()).isEqualTo(expected.toByteArray());
  }

  private void write(int arguments, int length) throws IOException {
    CommandArguments command = new CommandArguments(Protocol.Command.MGET);
    for (int i = 0; i < arguments; i++) {
      byte[] argument = new byte[length];
      random.nextBytes(argument);
      command.add(argument);
    }
    boolean buffered = writer.write(command);
    assertThat(actual.size())
        .as("only earlier commands are sent")
        .isLessThanOrEqualTo(expected.size());
    if (!buffered) {
      writeWithJedis(command, actual);
    }
    writeWithJedis(command, expected);
  }

  private static void writeWithJedis(CommandArguments command, OutputStream to) throws IOException {
    try (RedisOutputStream out = new RedisOutputStream(to)) {
      Protocol.sendCommand(out, command);
    }
  }
}
