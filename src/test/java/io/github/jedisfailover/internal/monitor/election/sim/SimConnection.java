package io.github.jedisfailover.internal.monitor.election.sim;

import io.github.jedisfailover.internal.monitor.core.message.CoreInput.LinkDown.Sign;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** A TCP connection from a client to a node. Each end can close without the other's knowledge. */
final class SimConnection {
  private static final long CONNECT_MILLIS = 2_000;
  private static final long KEEP_ALIVE_MILLIS = 1_000;
  private static final int KEEP_ALIVE_PROBES = 2;

  final SimClient client;
  final NodeAddress address;

  /** {@code null} if the host name did not resolve. */
  final SimNode node;

  final Pipe requests;
  final Pipe replies;

  /** What {@code CLIENT LIST} shows. */
  long id;

  String name = "";
  long usedAt;
  List<String> channels = List.of();
  Consumer<String> subscriber = message -> {};

  /** Whether the connection has listed the others, which makes its next read a seizure. */
  boolean hasListed;

  private final ElectionWorld world;
  private final Consumer<Sign> onLoss;
  private boolean established;
  private boolean openAtClient = true;
  private boolean openAtNode;
  private boolean orphaned;

  SimConnection(ElectionWorld world, SimClient client, NodeAddress address, Consumer<Sign> onLoss) {
    this.world = world;
    this.client = client;
    this.address = address;
    node = client.reach(address);
    this.onLoss = onLoss;
    requests = new Pipe(world.clock, client, node);
    replies = new Pipe(world.clock, node, client);
  }

  void open(Runnable then) {
    if (node == null) {
      client.after(1, () -> lose(Sign.NONE));
      return;
    }
    client.connections.add(this);
    requests.send(world.delay(), () -> accept(then));
    client.after(
        CONNECT_MILLIS,
        () -> {
          if (!established && (node.stoppedUntil <= world.clock.now || node.fillsQueue)) {
            requests.discard();
            lose(Sign.NONE);
          }
        });
  }

  private void accept(Runnable then) {
    if (!node.alive || node.refusesUntil > world.clock.now) {
      reply(() -> lose(Sign.REFUSED));
      return;
    }
    openAtNode = true;
    id = node.accept(this);
    usedAt = world.clock.now;
    reply(
        () -> {
          established = true;
          then.run();
        });
  }

  /** The two kernels exchange keep-alive probes, also while their processes are stopped. */
  void keepAlive(int unanswered) {
    world.clock.after(
        KEEP_ALIVE_MILLIS,
        () -> {
          if (!openAtClient) {
            return;
          }
          if (unanswered == KEEP_ALIVE_PROBES) {
            client.after(0, () -> lose(Sign.NONE));
          } else if (!client.talksWith(node, world.clock.now)) {
            keepAlive(unanswered + 1);
          } else if (openAtNode) {
            keepAlive(0);
          } else {
            reply(() -> lose(Sign.CLOSED));
          }
        });
  }

  /** Whether the node's kernel would complete a handshake now. */
  boolean isAccepted() {
    long now = world.clock.now;
    return node != null
        && node.alive
        && node.refusesUntil <= now
        && client.talksWith(node, now)
        && !(node.fillsQueue && node.stoppedUntil > now);
  }

  /** Whether the node's kernel would refuse a handshake now. */
  boolean isRefused() {
    long now = world.clock.now;
    return node != null && (!node.alive || node.refusesUntil > now) && client.talksWith(node, now);
  }

  /** The server has exited, and its child holds the socket for this long without reading it. */
  void orphan(long millis) {
    orphaned = true;
    node.connections.remove(this);
    world.clock.after(millis, () -> closeAtNode(true));
  }

  /** Sends one command, which runs unless the node has closed the connection by then. */
  void request(long delay, LongSupplier blockedUntil, Runnable command) {
    requests.send(
        delay,
        blockedUntil,
        () -> {
          if (!openAtNode) {
            reply(() -> lose(Sign.CLOSED));
          } else if (!orphaned) {
            usedAt = world.clock.now;
            command.run();
          }
        });
  }

  /** Runs a command at the node, and hands its result to the client. */
  <T> void ask(Supplier<T> command, Consumer<T> then) {
    request(
        world.delay(),
        () -> 0,
        () -> {
          T result = command.get();
          node.afterRewrite(() -> reply(() -> then.accept(result)));
        });
  }

  void reply(Runnable delivery) {
    if (openAtClient) {
      replies.send(
          1 + world.delay(),
          () -> {
            if (openAtClient) {
              delivery.run();
            }
          });
    }
  }

  /** The client notices a failure. Commands that are in flight may still run. */
  void lose(Sign sign) {
    if (openAtClient) {
      closeAtClient(true);
      onLoss.accept(sign);
    }
  }

  void closeAtClient(boolean notifies) {
    if (openAtClient && notifies && node != null) {
      requests.send(world.delay(), () -> closeAtNode(false));
    }
    openAtClient = false;
    client.connections.remove(this);
  }

  void closeAtNode(boolean notifies) {
    if (openAtNode && notifies) {
      reply(() -> lose(Sign.CLOSED));
    }
    openAtNode = false;
    node.connections.remove(this);
  }
}
