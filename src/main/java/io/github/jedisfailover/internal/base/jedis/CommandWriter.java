package io.github.jedisfailover.internal.base.jedis;

import java.io.IOException;
import java.io.OutputStream;
import java.lang.management.ManagementFactory;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.args.Rawable;

/**
 * Encodes the small commands of a pipeline. It is faster than Jedis' output stream, because it
 * checks the free space only once for each argument. Not thread-safe.
 */
@NullMarked
public final class CommandWriter {
  /** Redis reads this much at a time. */
  private static final int BUFFER_BYTES = 16 << 10;

  /** The space for a type, a length of ten digits and two line ends. */
  private static final int FRAME_BYTES = 15;

  private static final boolean AGENT_PRESENT = isAgentPresent();

  private final byte[] buffer = new byte[BUFFER_BYTES];
  private final OutputStream out;
  private int count;

  public CommandWriter(OutputStream out) {
    this.out = out;
  }

  /** Returns false under a Java agent, because tracing agents see only what Jedis sends. */
  public static boolean isUsable() {
    return !AGENT_PRESENT;
  }

  private static boolean isAgentPresent() {
    try {
      // OpenTelemetry's agent can also be attached at run time.
      return ClassLoader.getSystemResource("io/opentelemetry/javaagent/OpenTelemetryAgent.class")
              != null
          || ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
              .anyMatch(
                  option -> option.startsWith("-javaagent") || option.startsWith("-agentpath"));
    } catch (RuntimeException | LinkageError e) {
      return true; // The JVM does not reveal its options.
    }
  }

  /**
   * Buffers a command, and first sends the earlier ones if it needs their space.
   *
   * @return false if the command is too large; all earlier commands have then been sent
   * @throws IOException if sending fails; no byte of this command has then been sent
   */
  public boolean write(CommandArguments command) throws IOException {
    while (!append(command)) {
      if (isEmpty()) {
        return false;
      }
      flush();
    }
    return true;
  }

  public boolean isEmpty() {
    return count == 0;
  }

  /** Sends the buffered commands. They are never sent again, even if this fails. */
  public void flush() throws IOException {
    int length = count;
    count = 0;
    if (length > 0) {
      out.write(buffer, 0, length);
    }
  }

  private boolean append(CommandArguments command) {
    if (count > BUFFER_BYTES - FRAME_BYTES) {
      return false;
    }
    int at = header(count, '*', command.size());
    for (Rawable argument : command) {
      byte[] raw = argument.getRaw();
      if (raw.length > BUFFER_BYTES - FRAME_BYTES - at) {
        return false;
      }
      at = header(at, '$', raw.length);
      System.arraycopy(raw, 0, buffer, at, raw.length);
      at = endLine(at + raw.length);
    }
    count = at;
    return true;
  }

  private int header(int start, char type, int number) {
    int at = start;
    buffer[at++] = (byte) type;
    if (number >= 100) {
      at = digits(at, number / 100);
    }
    if (number >= 10) {
      buffer[at++] = lastDigit(number / 10);
    }
    buffer[at] = lastDigit(number);
    return endLine(at + 1);
  }

  private int digits(int start, int number) {
    int at = number < 10 ? start : digits(start, number / 10);
    buffer[at] = lastDigit(number);
    return at + 1;
  }

  private static byte lastDigit(int number) {
    return (byte) ('0' + number % 10);
  }

  private int endLine(int at) {
    buffer[at] = '\r';
    buffer[at + 1] = '\n';
    return at + 2;
  }
}
