package io.github.jedisfailover.internal.monitor.election.sim;

import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import io.github.jedisfailover.internal.monitor.election.message.ElectionInput;
import io.github.jedisfailover.internal.monitor.election.register.ElectionChannels;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.stream.Stream;

/** Does the work of {@code ElectionSubscription}: keeps one client subscribed on one node. */
final class SimSubscription {
  private static final long RETRY_MILLIS = 100;
  private static final long REJECTED_MILLIS = 1_000;

  private final ElectionWorld world;
  private final SimClient client;
  private final NodeAddress node;
  private SimConnection connection;
  private boolean subscribed;
  private boolean closed;

  SimSubscription(ElectionWorld world, SimClient client, NodeAddress node) {
    this.world = world;
    this.client = client;
    this.node = node;
    connect();
  }

  private void connect() {
    if (closed) {
      return;
    }
    SimConnection next = new SimConnection(world, client, node, this::lost);
    connection = next;
    next.subscriber =
        text -> client.feed(new ElectionInput.Message(node, ElectionChannels.HEARTBEAT, text));
    next.open(
        () ->
            next.ask(
                () -> subscribe(next),
                error -> {
                  if (!error.isEmpty()) {
                    next.closeAtClient(true);
                    client.feed(new ElectionInput.Subscribed(node, error));
                    client.after(REJECTED_MILLIS, this::connect);
                    return;
                  }
                  subscribed = true;
                  if (client.unreachableAfter > 0) {
                    next.keepAlive(0);
                  }
                  client.feed(new ElectionInput.Subscribed(node, ""));
                }));
  }

  /** Runs at the node, and returns its error, if any. */
  private String subscribe(SimConnection next) {
    if (next.node.script != null) {
      return next.node.script.busyReply();
    }
    next.name = client.mayLead ? "" : ElectionChannels.name(client.asked.wish());
    next.channels =
        Stream.concat(
                Stream.of(ElectionChannels.HEARTBEAT),
                ElectionChannels.of(client.asked.wish()).stream())
            .toList();
    return "";
  }

  private void lost(CoreInput.LinkDown.Sign sign) {
    boolean worked = subscribed;
    subscribed = false;
    client.after(worked ? CoreInput.LinkDown.SOON_MILLIS : RETRY_MILLIS, this::connect);
    if (worked) {
      client.feed(new ElectionInput.SubscriptionLost(node, sign == CoreInput.LinkDown.Sign.CLOSED));
    }
  }

  void reconnect() {
    subscribed = false;
    connection.lose(CoreInput.LinkDown.Sign.NONE);
  }

  void close() {
    closed = true;
    connection.closeAtClient(true);
  }
}
