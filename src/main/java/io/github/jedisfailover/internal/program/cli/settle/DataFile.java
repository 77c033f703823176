package io.github.jedisfailover.internal.program.cli.settle;

import io.github.jedisfailover.internal.base.connection.BriefTalks;
import io.github.jedisfailover.internal.base.connection.Connections;
import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.base.text.ServerError;
import io.github.jedisfailover.internal.program.doctor.NodeFacts;
import io.github.jedisfailover.topology.NodeAddress;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.Connection;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.exceptions.JedisDataException;

/**
 * Saves all keys of a node to a local file, as commands for {@code redis-cli --pipe}. An RDB
 * snapshot would be simpler, but a replica that has lost its master rejects SYNC, and a snapshot on
 * the server is overwritten by the next one.
 */
@NullMarked
final class DataFile implements AutoCloseable {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss").withZone(ZoneOffset.UTC);

  private static final int SCAN_COUNT = 100;

  /** The length of a {@code FUNCTION DUMP} payload without functions. */
  private static final int EMPTY_DUMP_LENGTH = 10;

  private final Path path;
  private final FileChannel channel;
  private final OutputStream out;
  private final MonotonicClock clock;
  private long keys;

  /**
   * @param keys the number of keys in the file
   */
  record Saved(NodeAddress node, Path file, long keys) {}

  private DataFile(Path path, MonotonicClock clock) throws IOException {
    this.path = path;
    this.clock = clock;
    this.channel =
        FileChannel.open(
            path, Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE), ownerOnly());
    this.out = new BufferedOutputStream(Channels.newOutputStream(channel), 1 << 16);
  }

  private static FileAttribute<?>[] ownerOnly() {
    return FileSystems.getDefault().supportedFileAttributeViews().contains("posix")
        ? new FileAttribute<?>[] {
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"))
        }
        : new FileAttribute<?>[0];
  }

  /**
   * @throws redis.clients.jedis.exceptions.JedisException if the node does not return all its data
   * @throws UncheckedIOException if the file cannot be written
   */
  static Saved save(BriefTalks connections, NodeFacts node, Path directory, MonotonicClock clock) {
    String name = node.address().toString().replaceAll("[^A-Za-z0-9.]+", "-");
    Path path = directory.resolve("redis-" + name + "-" + TIME.format(clock.wallNow()) + ".resp");
    try (DataFile file = new DataFile(path, clock)) {
      connections.ask(
          node.address(),
          connection -> {
            file.saveFunctions(connection);
            node.info().databases().forEach(db -> file.saveDatabase(connection, db));
            return path;
          });
      file.finish();
      return new Saved(node.address(), path.toAbsolutePath(), file.keys);
    } catch (IOException e) {
      throw unwritable(path, e);
    } catch (RuntimeException e) {
      discard(path);
      throw e;
    }
  }

  /** Deletes an incomplete file, which an operator could mistake for a complete one. */
  private static void discard(Path path) {
    try {
      Files.deleteIfExists(path);
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot delete the incomplete file " + path, e);
    }
  }

  /** Saves the function libraries, which exist from Redis 7.0 on. */
  private void saveFunctions(Connection connection) {
    connection.sendCommand(Command.FUNCTION, "DUMP");
    try {
      if (connection.getOne() instanceof byte[] payload && payload.length > EMPTY_DUMP_LENGTH) {
        write(bytes("FUNCTION"), bytes("RESTORE"), payload);
      }
    } catch (JedisDataException e) {
      if (ServerError.of(e) != ServerError.UNKNOWN_COMMAND) {
        throw e;
      }
    }
  }

  private void saveDatabase(Connection connection, int number) {
    Connections.ask(connection, Command.SELECT, Integer.toString(number));
    write(bytes("SELECT"), bytes(Integer.toString(number)));
    byte[] cursor = bytes("0");
    do {
      connection.sendCommand(
          Command.SCAN, cursor, bytes("COUNT"), bytes(Integer.toString(SCAN_COUNT)));
      List<?> reply = (List<?>) connection.getOne();
      cursor = (byte[]) reply.get(0);
      saveKeys(connection, (List<?>) reply.get(1));
    } while (!new String(cursor, StandardCharsets.US_ASCII).equals("0"));
  }

  private void saveKeys(Connection connection, List<?> names) {
    for (Object name : names) {
      connection.sendCommand(Command.DUMP, (byte[]) name);
      connection.sendCommand(Command.PTTL, (byte[]) name);
    }
    for (Object name : names) {
      Object payload = connection.getOne();
      long ttl = (Long) connection.getOne();
      if (payload instanceof byte[] value && ttl != -2) { // Otherwise the key has just expired.
        long expiresAt = ttl < 0 ? 0 : clock.wallNow().toEpochMilli() + ttl;
        write(bytes("RESTORE"), (byte[]) name, bytes("" + expiresAt), value, bytes("ABSTTL"));
        keys++;
      }
    }
  }

  private void write(byte[]... arguments) {
    try {
      out.write(bytes("*" + arguments.length + "\r\n"));
      for (byte[] argument : arguments) {
        out.write(bytes("$" + argument.length + "\r\n"));
        out.write(argument);
        out.write(bytes("\r\n"));
      }
    } catch (IOException e) {
      throw unwritable(path, e);
    }
  }

  /** Flushes the file to disk, so that it survives a power loss. */
  private void finish() {
    try {
      out.flush();
      channel.force(true);
    } catch (IOException e) {
      throw unwritable(path, e);
    }
  }

  private static UncheckedIOException unwritable(Path path, IOException e) {
    return new UncheckedIOException(path + " cannot be written: " + e, e);
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  @Override
  public void close() throws IOException {
    channel.close();
  }
}
