package io.github.jedisfailover.acceptance.pools;

import io.github.jedisfailover.acceptance.fixture.FaultStage;
import io.github.jedisfailover.testing.RedisNode;
import java.util.HashSet;
import java.util.Locale;
import java.util.Set;
import redis.clients.jedis.Connection;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Protocol.Command;

/**
 * Counts the offset queries that follow {@code INCR n} on its connections. The master's statistics
 * would also count the {@code INFO} commands of all other connections.
 */
final class OffsetQueries implements AutoCloseable {
  private final RedisNode master;
  private final Connection monitor;

  OffsetQueries(RedisNode master) {
    this.master = master;
    monitor =
        new Connection(
            new HostAndPort(master.address().host(), master.port()), FaultStage.CONNECTIONS);
    monitor.executeCommand(Command.MONITOR);
  }

  /** Returns the number of queries since the first increment. */
  long count() {
    master.command("ECHO", "counted");
    Set<String> writers = new HashSet<>();
    long queries = 0;
    for (String line = next(); !line.endsWith("\"counted\""); line = next()) {
      String sender = line.substring(line.indexOf('['), line.indexOf(']'));
      if (line.endsWith("] \"incr\" \"n\"")) {
        writers.add(sender);
      } else if (line.endsWith("] \"info\" \"replication\"") && writers.contains(sender)) {
        queries++;
      }
    }
    return queries;
  }

  private String next() {
    return monitor.getBulkReply().toLowerCase(Locale.ROOT);
  }

  @Override
  public void close() {
    monitor.close();
  }
}
