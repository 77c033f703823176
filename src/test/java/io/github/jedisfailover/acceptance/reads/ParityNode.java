package io.github.jedisfailover.acceptance.reads;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testsupport.Waits;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Connection;
import redis.clients.jedis.exceptions.JedisDataException;

/**
 * A direct RESP2 connection for {@link ReplyParityIT}. A reply is null, a number, a list, or a
 * string with one character for each byte, so replies can be compared with {@code equals}.
 */
final class ParityNode implements AutoCloseable {
  private static final Pattern WORD = Pattern.compile("\"([^\"]*)\"|(\\S+)");

  record ErrorReply(String text) {}

  private final String name;
  private final Connection connection;
  private final Set<String> commands = new HashSet<>();
  private final String version;

  ParityNode(String name, RedisNode node) {
    this.name = name;
    version = node.info("server").get("redis_version");
    connection = new Connection(node.address().host(), node.port());
    connection.setSoTimeout((int) Waits.DEFAULT.toMillis());
    addCommands((List<?>) send("COMMAND"));
  }

  /** Splits a line at spaces, except within double quotes. */
  static List<String> words(String line) {
    return WORD.matcher(line).results().map(m -> m.group(m.group(1) == null ? 2 : 1)).toList();
  }

  static CommandArguments command(List<String> words) {
    CommandArguments command = new CommandArguments(() -> words.get(0).getBytes(ISO_8859_1));
    words.stream().skip(1).forEach(word -> command.add(word.getBytes(ISO_8859_1)));
    return command;
  }

  Object send(String line) {
    return send(words(line));
  }

  /** Returns the reply, and throws if it is an error. */
  Object send(List<String> words) {
    Object reply = replyTo(words);
    if (reply instanceof ErrorReply error) {
      throw new AssertionError("The %s rejected %.200s: %s".formatted(name, words, error.text()));
    }
    return reply;
  }

  /** Returns the reply, or an {@link ErrorReply} if it is an error or contains one. */
  Object replyTo(List<String> words) {
    try {
      return decoded(connection.executeCommand(command(words)));
    } catch (JedisDataException e) {
      return new ErrorReply(e.getMessage());
    }
  }

  /** The names that {@code COMMAND} returns, in upper case. A subcommand follows a bar. */
  Set<String> commands() {
    return Set.copyOf(commands);
  }

  boolean has(String command) {
    return commands.contains(command);
  }

  /** Compares with the Redis version that the server reports. Valkey reports 7.2. */
  boolean isAtLeast(String release) {
    return Runtime.Version.parse(version + ".1").compareTo(Runtime.Version.parse(release)) >= 0;
  }

  private void addCommands(List<?> entries) {
    for (Object entry : entries) {
      List<?> fields = (List<?>) entry;
      commands.add(fields.get(0).toString().toUpperCase(Locale.ROOT));
      if (fields.size() > 9) { // Redis 6.2 does not list subcommands.
        addCommands((List<?>) fields.get(9));
      }
    }
  }

  private static Object decoded(Object reply) {
    if (reply instanceof JedisDataException error) {
      throw error;
    }
    if (reply instanceof List<?> elements) {
      return elements.stream().map(ParityNode::decoded).toList();
    }
    return reply instanceof byte[] bytes ? new String(bytes, ISO_8859_1) : reply;
  }

  @Override
  public void close() {
    connection.close();
  }

  @Override
  public String toString() {
    return name;
  }
}
