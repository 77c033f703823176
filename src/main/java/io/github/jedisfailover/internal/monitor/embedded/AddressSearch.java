package io.github.jedisfailover.internal.monitor.embedded;

import io.github.jedisfailover.internal.base.connection.BriefTalks;
import io.github.jedisfailover.internal.base.connection.Connections;
import io.github.jedisfailover.internal.base.connection.Dialer;
import io.github.jedisfailover.internal.base.connection.LinkConfig;
import io.github.jedisfailover.internal.base.connection.OwnName;
import io.github.jedisfailover.internal.base.connection.TlsLayer;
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
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.Connection;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.commands.ProtocolCommand;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.util.SafeEncoder;

/**
 * Tries the addresses of a host name until one has answered. A name leaves its first address only
 * on evidence that the other one leads to the node. Each search has its own thread, so an address
 * that drops packets does not delay the other names.
 */
@NullMarked
public final class AddressSearch implements AutoCloseable {
  private static final int TIMEOUT_MILLIS = 1_000;

  private final SeedNames names;
  private final String masterName;
  private final DaemonThreads threads;
  private final BriefTalks talks;
  private final UnaryOperator<String> commands;
  private final Set<NodeAddress> awaited = ConcurrentHashMap.newKeySet();
  private final boolean readsRegisters;
  private final boolean connectsByName;
  private final Map<NodeAddress, Thread> running = new ConcurrentHashMap<>();

  AddressSearch(
      SeedNames names,
      String masterName,
      JedisClientConfig login,
      UnaryOperator<String> commands,
      boolean readsRegisters,
      DaemonThreads threads) {
    this.names = names;
    this.masterName = masterName;
    this.threads = threads;
    this.commands = commands;
    this.readsRegisters = readsRegisters;
    // Without TLS, a monitor connects to the address that was found. A command has no group name.
    connectsByName = TlsLayer.isAskedFor(login) || masterName.isEmpty();
    talks = new BriefTalks(new LinkConfig(login, null, TIMEOUT_MILLIS, TIMEOUT_MILLIS));
  }

  /** Searches once, and returns the names that leave their first address, with the new one. */
  public static Map<NodeAddress, NodeAddress> once(
      List<NodeAddress> nodes, JedisClientConfig login) {
    SeedNames names = new SeedNames(nodes, TlsLayer.isAskedFor(login), OwnName.SYSTEM);
    names.lookUp();
    try (DaemonThreads threads = new DaemonThreads("search")) {
      AddressSearch search = new AddressSearch(names, "", login, c -> c, true, threads);
      try {
        search.start();
        search.await();
      } finally {
        search.talks.close(); // The command still needs the confirmations.
      }
    }
    return names.moves();
  }

  SeedNames names() {
    return names;
  }

  /**
   * Starts a search for each name that needs one and has none. It waits for the first search for
   * this host's own name, because a leader must not record the loopback address meanwhile.
   *
   * @return whether it has waited, which outdates the last lookup
   */
  boolean start() {
    running.values().removeIf(thread -> !thread.isAlive());
    boolean waited = false;
    try {
      List<NodeAddress> open = names.unanswered();
      for (NodeAddress name : open) {
        running.computeIfAbsent(name, n -> threads.start("addresses-" + n, () -> search(n)));
      }
      for (NodeAddress name : open) {
        Thread thread = running.get(name);
        if (thread != null && !names.network(name).isEmpty() && awaited.add(name)) {
          thread.join(3L * TIMEOUT_MILLIS);
          waited = true;
        }
      }
    } catch (IllegalStateException e) {
      // The monitor has been closed.
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return waited;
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
    List<InetAddress> network = names.network(name);
    if (network.isEmpty()) {
      firstOf(name, addresses).ifPresent(ip -> names.answered(name, ip));
      return;
    }
    addresses.stream()
        .filter(InetAddress::isLoopbackAddress)
        .findFirst()
        .flatMap(loopback -> ofOwnName(name, loopback, network))
        .ifPresent(
            ip -> {
              if (connectsByName && !ip.isLoopbackAddress()) {
                OwnName.confirm(talks, name, ip);
              }
              names.answered(name, ip);
            });
  }

  private Optional<InetAddress> firstOf(NodeAddress name, List<InetAddress> addresses) {
    InetAddress inUse = addresses.get(0);
    if (ask(name, inUse).answered()) {
      return Optional.of(inUse);
    }
    // The server may have started after the first attempt, and listen on both addresses.
    return addresses.stream()
        .skip(1)
        .filter(ip -> ask(name, ip).server().filter(server -> isNode(name, server)).isPresent())
        .findFirst()
        .map(ip -> ask(name, inUse).answered() ? inUse : ip);
  }

  private Optional<InetAddress> ofOwnName(
      NodeAddress name, InetAddress loopback, List<InetAddress> network) {
    if (talks.isMapped(name) || talks.isMapped(at(name, loopback))) {
      return Optional.of(loopback);
    }
    Reply local = ask(name, loopback);
    for (InetAddress ip : network) {
      Optional<NodeReport> server = ask(name, ip).server();
      boolean same =
          server.isPresent()
              && server.map(NodeReport::runId).equals(local.server().map(NodeReport::runId));
      if (same
          || local.refused()
              && server
                  .map(
                      other ->
                          readsRegisters && AddressChoice.awaitsRole(other) || isNode(name, other))
                  .orElseGet(
                      () -> names.record().filter(r -> r.hasNodeAt(at(name, ip))).isPresent())) {
        return Optional.of(ip);
      }
    }
    return Optional.of(loopback).filter(any -> local.answered());
  }

  /**
   * A monitor has no record as long as it reaches no node. It then trusts the record at another
   * name's address in use, or that of a majority. Only a group whose names have all answered is
   * known to have none.
   */
  private boolean isNode(NodeAddress name, NodeReport server) {
    if (names.isTaken(name, server.address())) {
      return false;
    }
    List<NodeAddress> seeds = names.configured();
    List<NodeReport> inUse = new ArrayList<>();
    List<NodeReport> all = new ArrayList<>(List.of(server));
    for (NodeAddress other : seeds) {
      if (!other.equals(name) && names.record().isEmpty()) {
        read(other, inUse, all);
      }
    }
    return names
        .record()
        .or(() -> AddressChoice.among(inUse, masterName, 1))
        .or(() -> AddressChoice.among(all, masterName, Math.max(2, seeds.size() / 2 + 1)))
        .map(record -> record.accepts(name, server))
        .orElseGet(() -> all.size() == seeds.size() && AddressChoice.areOneNewGroup(all));
  }

  private void read(NodeAddress name, List<NodeReport> inUse, List<NodeReport> all) {
    List<InetAddress> addresses = names.candidates(name);
    for (InetAddress ip : addresses) {
      Reply reply = ask(name, ip);
      if (reply.answered()) {
        reply.server().filter(any -> ip.equals(addresses.get(0))).ifPresent(inUse::add);
        reply.server().ifPresent(all::add);
        return;
      }
    }
  }

  /**
   * @param answered also true for an error reply
   */
  private record Reply(Optional<NodeReport> server, boolean answered, boolean refused) {}

  private Reply ask(NodeAddress name, InetAddress ip) {
    try {
      return new Reply(talks.askAt(name, ip, c -> report(at(name, ip), c)), true, false);
    } catch (JedisException e) {
      return new Reply(
          Optional.empty(), e instanceof JedisDataException, Dialer.hasCause(e, Dialer::isRefusal));
    }
  }

  private static NodeAddress at(NodeAddress name, InetAddress ip) {
    return new NodeAddress(ip.getHostAddress(), name.port());
  }

  private Optional<NodeReport> report(NodeAddress address, Connection connection) {
    String info = Connections.ask(connection, command("INFO"));
    try {
      if (readsRegisters) {
        Object register = Connections.reply(connection, command("CONFIG"), "GET", Register.SETTING);
        return NodeReport.of(address, info, Connections.texts(register));
      }
    } catch (JedisDataException e) {
      // INFO may suffice.
    }
    return NodeReport.ofInfo(address, info);
  }

  private ProtocolCommand command(String name) {
    return () -> SafeEncoder.encode(commands.apply(name));
  }

  @Override
  public void close() {
    talks.close();
    OwnName.forget(talks);
  }
}
