package io.github.jedisfailover.internal.program.cli.settle;

import io.github.jedisfailover.internal.base.connection.BriefTalks;
import io.github.jedisfailover.internal.base.connection.Connections;
import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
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
 * All keys of a node in a file of this machine, as commands that {@code redis-cli --pipe} gives to
 * another one. A snapshot would be simpler, but a replica that has lost its master lets nobody have
 * one, and where the server writes its own the next one takes its place.
 */
@NullMarked
final class DataFile implements AutoCloseable {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss").withZone(ZoneOffset.UTC);

  private static final int PORTION = 100;

  /** A payload that holds no function. */
  private static final int NO_FUNCTIONS = 10;

  private final Path path;
  private final FileChannel channel;
  private final OutputStream out;
  private final MonotonicClock clock;
  private long keys;

  /**
   * @param keys how many it has
   */
  record Saved(NodeAddress node, Path file, long keys) {}

  private DataFile(Path path, MonotonicClock clock) throws IOException {
    this.path = path;
    this.clock = clock;
    this.channel =
        FileChannel.open(
            path, Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE), ownersOnly());
    this.out = new BufferedOutputStream(Channels.newOutputStream(channel), 1 << 16);
  }

  private static FileAttribute<?>[] ownersOnly() {
    return FileSystems.getDefault().supportedFileAttributeViews().contains("posix")
        ? new FileAttribute<?>[] {
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"))
        }
        : new FileAttribute<?>[0];
  }

  /**
   * @throws redis.clients.jedis.exceptions.JedisException if the node does not tell all
   * @throws UncheckedIOException if the file cannot be written
   */
  static Saved save(BriefTalks talks, NodeFacts node, Path directory, MonotonicClock clock) {
    String name = node.address().toString().replaceAll("[^A-Za-z0-9.]+", "-");
    Path path = directory.resolve("redis-" + name + "-" + TIME.format(clock.wallNow()) + ".resp");
    try (DataFile file = new DataFile(path, clock)) {
      talks.ask(
          node.address(),
          connection -> {
            file.functions(connection);
            node.info().databases().forEach(db -> file.database(connection, db));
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

  /** Half of the data would be taken for all. */
  private static void discard(Path path) {
    try {
      Files.deleteIfExists(path);
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot delete the incomplete file " + path, e);
    }
  }

  /** Redis has them from 7.0 on. */
  private void functions(Connection connection) {
    connection.sendCommand(Command.FUNCTION, "DUMP");
    try {
      if (connection.getOne() instanceof byte[] payload && payload.length > NO_FUNCTIONS) {
        write(bytes("FUNCTION"), bytes("RESTORE"), payload);
      }
    } catch (JedisDataException e) {
      if (!String.valueOf(e.getMessage()).startsWith("ERR unknown command")) {
        throw e;
      }
    }
  }

  private void database(Connection connection, int number) {
    Connections.ask(connection, Command.SELECT, Integer.toString(number));
    write(bytes("SELECT"), bytes(Integer.toString(number)));
    byte[] cursor = bytes("0");
    do {
      connection.sendCommand(
          Command.SCAN, cursor, bytes("COUNT"), bytes(Integer.toString(PORTION)));
      List<?> reply = (List<?>) connection.getOne();
      cursor = (byte[]) reply.get(0);
      portion(connection, (List<?>) reply.get(1));
    } while (!new String(cursor, StandardCharsets.US_ASCII).equals("0"));
  }

  private void portion(Connection connection, List<?> names) {
    for (Object name : names) {
      connection.sendCommand(Command.DUMP, (byte[]) name);
      connection.sendCommand(Command.PTTL, (byte[]) name);
    }
    for (Object name : names) {
      Object payload = connection.getOne();
      long left = (Long) connection.getOne();
      if (payload instanceof byte[] value && left != -2) { // else it has just expired
        long until = left < 0 ? 0 : clock.wallNow().toEpochMilli() + left;
        write(bytes("RESTORE"), (byte[]) name, bytes("" + until), value, bytes("ABSTTL"));
        keys++;
      }
    }
  }

  private void write(byte[]... words) {
    try {
      out.write(bytes("*" + words.length + "\r\n"));
      for (byte[] word : words) {
        out.write(bytes("$" + word.length + "\r\n"));
        out.write(word);
        out.write(bytes("\r\n"));
      }
    } catch (IOException e) {
      throw unwritable(path, e);
    }
  }

  /** Returns when all of it survives a power loss. */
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
