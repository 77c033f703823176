package io.github.jedisfailover.model;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.exceptions.SwitchoverFailedException;
import io.github.jedisfailover.testsupport.Waits;
import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.NodeView;
import java.io.IOException;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** An idle client that takes part in node election, like another instance of the application. */
final class Peer implements AutoCloseable {
  /** The dump of a client contains this while the client leads. */
  static final String LEADS = "node election: this client leads";

  private static final String TERM_REPLY = "#term ";
  private static final Pattern TERM = Pattern.compile("client leads \\(term (\\d+)");

  private final RedisFailoverClient client;

  Peer(Setup setup, Endpoints endpoints) {
    client =
        RedisFailoverClient.builder()
            .masterName(endpoints.masterName())
            .nodes(endpoints.nodes().toArray(NodeAddress[]::new))
            .monitor(setup.election())
            .startTimeout(Waits.DEFAULT)
            .build();
  }

  /** A client takes the lead to run a switchover, also if it then refuses the target. */
  void takeLead() {
    if (!Waiting.until(this::leadsOrTries)) {
      throw new IllegalStateException("a client does not get the lead: " + dump());
    }
  }

  private boolean leadsOrTries() {
    try {
      if (!dump().contains(LEADS)) {
        master().ifPresent(client::switchover);
        return false;
      }
      return true;
    } catch (SwitchoverFailedException e) {
      return dump().contains(LEADS);
    }
  }

  /** Returns the leader's term, or 0 if no leader is known. */
  long term() {
    Matcher term = TERM.matcher(dump());
    return term.find() ? Long.parseLong(term.group(1)) : 0;
  }

  Optional<NodeAddress> master() {
    return client.topology().current().master().map(NodeView::address);
  }

  /** Whether a leader reports that this many nodes serve, and that a failover is possible. */
  boolean isHealthy(int nodes) {
    return client.topology().current().nodes().stream().filter(NodeView::fitForReads).count()
            == nodes
        && client.health().reasons().isEmpty()
        && term() > 0;
  }

  void switchover() {
    client.switchover();
  }

  String dump() {
    return client.dump();
  }

  @Override
  public void close() {
    client.close();
  }

  /** Lets the peer in a child JVM take the lead, and returns its term. */
  static long takeLeadIn(ChildProcess child) {
    return child.request("lead").stream()
        .filter(line -> line.startsWith(TERM_REPLY))
        .mapToLong(line -> Long.parseLong(line.substring(TERM_REPLY.length())))
        .max()
        .orElseThrow();
  }

  /**
   * Runs a peer in a {@link ChildProcess}. It takes the lead at each request.
   *
   * @param arguments the seed, followed by the endpoints
   */
  public static void main(String... arguments) throws IOException {
    try (Peer peer =
        new Peer(ChildProcess.scenarioIn(arguments).setup(), ChildProcess.endpointsIn(arguments))) {
      ChildProcess.serve(
          request -> {
            peer.takeLead();
            System.out.println(TERM_REPLY + peer.term());
          });
    }
  }
}
