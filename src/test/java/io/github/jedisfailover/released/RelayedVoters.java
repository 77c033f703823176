package io.github.jedisfailover.released;

import io.github.jedisfailover.config.ListenerConfig;
import io.github.jedisfailover.testing.LocalMonitors;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.topology.NodeAddress;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;

/** Three voters in this JVM, each behind a relay that records its traffic. */
final class RelayedVoters implements AutoCloseable {
  private final List<Relay> relays = new ArrayList<>();
  private final LocalMonitors voters;

  /** Starts voters that require {@link Recording#PASSWORD}. */
  RelayedVoters(RedisServers servers) {
    List<NodeAddress> announced = new ArrayList<>();
    for (int i = 1; i <= 3; i++) {
      announced.add(freeOnBoth(servers, "127.0.0.7" + i));
    }
    announced.forEach(a -> relays.add(new Relay(a, behind(a))));
    voters =
        LocalMonitors.builder(servers)
            .addresses(announced)
            .settings(
                (config, voter) -> {
                  ListenerConfig.Builder listener =
                      ListenerConfig.builder().requirePass(Recording.PASSWORD);
                  voter.ifPresent(v -> listener.bind(behind(v).host()));
                  config.listener(listener.build());
                })
            .start();
  }

  /** A voter listens on the port that it announces, wherever it is bound. */
  private static NodeAddress freeOnBoth(RedisServers servers, String host) {
    int port = servers.ports().any(host);
    while (!isFree(behind(host), port)) {
      port = servers.ports().any(host);
    }
    return new NodeAddress(host, port);
  }

  private static boolean isFree(String host, int port) {
    try (ServerSocket socket = new ServerSocket()) {
      socket.bind(new InetSocketAddress(host, port));
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  private static NodeAddress behind(NodeAddress announced) {
    return new NodeAddress(behind(announced.host()), announced.port());
  }

  private static String behind(String host) {
    return host.replace("127.0.0.", "127.0.1.");
  }

  LocalMonitors voters() {
    return voters;
  }

  /** Returns all requests and replies so far, ordered by voter. */
  List<Exchange> exchanges() {
    return relays.stream().flatMap(r -> r.exchanges().stream()).toList();
  }

  @Override
  public void close() {
    voters.close();
    relays.forEach(Relay::close);
  }
}
