package io.github.jedisfailover.internal.monitor.election.context;

import io.github.jedisfailover.internal.base.text.ServerError;
import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import io.github.jedisfailover.internal.monitor.election.message.ElectionAction;
import io.github.jedisfailover.internal.monitor.election.message.ElectionInput;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/**
 * One connection to a node, with the callbacks for its outstanding replies. It is never reopened: a
 * leader whose connection was closed must not continue over a new one.
 */
@NullMarked
public final class NodeChannel {
  private final Context context;
  private final long link;
  private final NodeAddress node;
  private final NodeAddress route;
  private final Consumer<ElectionInput.LinkLost> onLoss;
  private final Deque<Request> requests = new ArrayDeque<>();
  private boolean identified;

  /** When the core sent its oldest query that no reply has followed. */
  private long queriedAt = Long.MAX_VALUE;

  private record Request(long sentAt, Consumer<List<Object>> callback) {}

  NodeChannel(
      Context context,
      long link,
      NodeAddress node,
      NodeAddress route,
      Consumer<ElectionInput.LinkLost> onLoss) {
    this.route = route;
    this.context = context;
    this.link = link;
    this.node = node;
    this.onLoss = onLoss;
  }

  public NodeAddress node() {
    return node;
  }

  public NodeAddress route() {
    return route;
  }

  /** Notes that {@link Routes} knows the process at the other end through this connection. */
  public void markIdentified() {
    identified = true;
  }

  boolean identifies(NodeAddress other) {
    return identified && route.equals(other);
  }

  public boolean isOpen() {
    return context.isOpen(link);
  }

  public int outstanding() {
    return requests.size();
  }

  /** How long the oldest request has waited for its replies. */
  public long waitingMillis() {
    return requests.isEmpty() ? 0 : context.now() - requests.getFirst().sentAt();
  }

  public void send(List<List<String>> commands, Consumer<List<Object>> callback) {
    if (isOpen()) {
      requests.add(new Request(context.now(), callback));
      context.emit(new ElectionAction.Send(link, commands));
    }
  }

  public void execute(CoreAction.ToLink action) {
    if (isOpen()) {
      if (action instanceof CoreAction.Ping || action instanceof CoreAction.AskInfo) {
        queriedAt = Math.min(queriedAt, context.now());
      }
      context.emit(new ElectionAction.Execute(link, action));
    }
  }

  public void receive(List<Object> replies) {
    for (Object reply : replies) {
      if (!(reply instanceof ElectionInput.ErrorReply error)) {
        context.scripts().answered(route);
      } else if (ServerError.of(error.message()) == ServerError.BUSY) {
        noteBusy(error.message());
      }
    }
    requests.remove().callback().accept(replies);
  }

  /** Notes what the result of a command of the core shows about a script. */
  public void observe(CoreInput.FromLink result) {
    if (result instanceof CoreInput.Pong pong && ServerError.of(pong.reply()) == ServerError.BUSY) {
      noteBusy(pong.reply());
      queriedAt = Long.MAX_VALUE;
    } else if (result instanceof CoreInput.Pong || result instanceof CoreInput.InfoRead) {
      context.scripts().answered(route);
      queriedAt = Long.MAX_VALUE;
    }
  }

  /** The connection has ended by itself. A script can have made its handshake fail. */
  public void lost(ElectionInput.LinkLost loss) {
    if (loss.sign() == CoreInput.LinkDown.Sign.BUSY) {
      noteBusy(loss.reason());
    }
    fail(loss.reason(), loss.sign());
  }

  private void noteBusy(String reply) {
    long askedAt = Math.min(queriedAt, context.now() - waitingMillis());
    context.scripts().busy(route, link, reply, askedAt);
  }

  /** Closes the connection and notifies its owner. */
  public void fail(String reason, CoreInput.LinkDown.Sign sign) {
    if (isOpen()) {
      close();
      context.routes().forget(route);
      onLoss.accept(new ElectionInput.LinkLost(link, reason, sign));
    }
  }

  public void fail(String reason) {
    fail(reason, CoreInput.LinkDown.Sign.ofReply(reason));
  }

  public void close() {
    context.close(link);
  }

  /** The first error among the replies; empty if there is none. */
  public static String error(List<Object> replies) {
    for (Object reply : replies) {
      if (reply instanceof ElectionInput.ErrorReply error) {
        return error.message();
      }
    }
    return "";
  }
}
