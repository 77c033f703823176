package io.github.jedisfailover.internal.monitor.embedded;

import io.github.jedisfailover.internal.base.connection.BriefTalks;
import io.github.jedisfailover.internal.base.connection.Connections;
import io.github.jedisfailover.internal.base.connection.LinkConfig;
import io.github.jedisfailover.internal.base.runtime.DaemonThreads;
import io.github.jedisfailover.internal.monitor.election.identity.AddressChoice;
import io.github.jedisfailover.internal.monitor.election.register.NodeReport;
import io.github.jedisfailover.internal.monitor.election.register.Register;
import io.github.jedisfailover.topology.NodeAddress;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.Connection;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Tries the addresses of a host name until one has answered. Each search has its own thread, so an
 * address that drops packets delays neither the lookups nor the other names.
 */
@NullMarked
final class AddressSearch implements AutoCloseable {
  private static final int TIMEOUT_MILLIS = 1_000;

  private final SeedNames names;
  private final String masterName;
  private final DaemonThreads threads;
  private final BriefTalks talks;
  private final boolean readsRegisters;
  private final Map<NodeAddress, Thread> running = new ConcurrentHashMap<>();

  AddressSearch(
      SeedNames names,
      String masterName,
      JedisClientConfig login,
      boolean readsRegisters,
      DaemonThreads threads) {
    this.names = names;
    this.masterName = masterName;
    this.threads = threads;
    this.readsRegisters = readsRegisters;
    talks = new BriefTalks(new LinkConfig(login, null, TIMEOUT_MILLIS, TIMEOUT_MILLIS));
  }

  /** Starts a search for each name that needs one and has none. */
  void start() {
    running.values().removeIf(thread -> !thread.isAlive());
    try {
      for (NodeAddress name : names.unanswered()) {
        running.computeIfAbsent(name, n -> threads.start("addresses-" + n, () -> search(n)));
      }
    } catch (IllegalStateException e) {
      // The monitor has been closed.
    }
  }

  /** Waits for the searches in progress, whose steps all have timeouts. */
  void await() {
    try {
      for (Thread thread : running.values()) {
        thread.join();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void search(NodeAddress name) {
    List<InetAddress> addresses = names.candidates(name);
    InetAddress inUse = addresses.get(0);
    for (InetAddress ip : addresses) {
      Optional<NodeReport> server = ask(name, ip);
      if (server.isPresent() && ip.equals(inUse)) {
        names.answered(name, ip);
        return;
      } else if (server.isPresent() && (names.isFallback(name, ip) || mayUse(name, server.get()))) {
        // The server may have started after the first attempt, and listen on both addresses.
        names.answered(name, ask(name, inUse).isPresent() ? inUse : ip);
        return;
      }
    }
  }

  private boolean mayUse(NodeAddress name, NodeReport server) {
    return !names.isTaken(name, server.address())
        && names.record().or(this::readRecord).map(r -> r.accepts(name, server)).orElse(true);
  }

  /** The monitor has no record as long as it reaches no node. */
  private Optional<AddressChoice> readRecord() {
    List<NodeReport> servers = new ArrayList<>();
    for (NodeAddress name : readsRegisters ? names.configured() : List.<NodeAddress>of()) {
      names.candidates(name).stream()
          .flatMap(ip -> ask(name, ip).stream())
          .findFirst()
          .ifPresent(servers::add);
    }
    return names.record().or(() -> AddressChoice.among(servers, masterName));
  }

  private Optional<NodeReport> ask(NodeAddress name, InetAddress ip) {
    NodeAddress address = new NodeAddress(ip.getHostAddress(), name.port());
    try {
      return talks.askAt(name, ip, connection -> report(address, connection));
    } catch (JedisException e) {
      return Optional.empty();
    }
  }

  private Optional<NodeReport> report(NodeAddress address, Connection connection) {
    String info = Connections.ask(connection, Command.INFO);
    try {
      if (readsRegisters) {
        Object register = Connections.reply(connection, Command.CONFIG, "GET", Register.SETTING);
        return NodeReport.of(address, info, Connections.texts(register));
      }
    } catch (JedisDataException e) {
      // The run ID may suffice.
    }
    return NodeReport.ofInfo(address, info);
  }

  @Override
  public void close() {
    talks.close();
  }
}
