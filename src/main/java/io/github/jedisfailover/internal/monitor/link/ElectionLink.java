package io.github.jedisfailover.internal.monitor.link;

import io.github.jedisfailover.internal.base.connection.Connections;
import io.github.jedisfailover.internal.base.connection.LinkSocket;
import io.github.jedisfailover.internal.base.runtime.ClosableGate;
import io.github.jedisfailover.internal.base.runtime.Log;
import io.github.jedisfailover.internal.base.runtime.SupervisedThread;
import io.github.jedisfailover.internal.base.tls.TlsRefusalException;
import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import io.github.jedisfailover.internal.monitor.core.message.Target;
import io.github.jedisfailover.internal.monitor.election.message.ElectionAction;
import io.github.jedisfailover.internal.monitor.election.message.ElectionInput;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.Connection;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisException;

/**
 * One connection of a participant in node election. Its thread connects once, executes what is
 * queued in order, and ends with the connection.
 */
@NullMarked
final class ElectionLink {
  private static final Log log = Log.of(ElectionLink.class);

  private final String owner;
  private final long link;
  private final LinkSocket socket;
  private final LinkAccess access;
  private final Consumer<ElectionInput> participant;
  private final ClosableGate gate = new ClosableGate();
  private final ElectionQueue queue = new ElectionQueue();

  /** One for each address of the node. */
  private final Map<Target, NodeDialogue> dialogues = new ConcurrentHashMap<>();

  // Only the link's thread uses these fields.
  private CoreInput.LinkDown.Sign sign = CoreInput.LinkDown.Sign.NONE;
  private String reason = "the connection was closed";

  ElectionLink(
      String owner,
      long link,
      LinkSocket socket,
      LinkAccess access,
      Consumer<ElectionInput> participant) {
    this.owner = owner;
    this.link = link;
    this.socket = socket;
    this.access = access;
    this.participant = participant;
  }

  void offer(ElectionAction action) {
    gate.change(() -> queue.add(action));
  }

  /** Returns when the connection has ended. */
  void run() {
    Connection connection = null;
    boolean answered = false;
    try {
      connection = socket.connect(this::reportBusy);
      for (Optional<ElectionAction> next = take(); next.isPresent(); next = take()) {
        carryOut(connection, next.get());
        answered = true;
      }
      for (NodeDialogue dialogue : dialogues.values()) {
        dialogue.sayLastWords(connection);
      }
    } catch (JedisException e) {
      // With TLS 1.3, only the first command shows that the server has refused the client.
      reason = Connections.reason(answered ? e : TlsRefusalException.classify(e));
      sign = connection == null ? DisconnectCause.ofAttempt(e) : DisconnectCause.ofLoss(e);
    } catch (RuntimeException | Error e) {
      reason = e.toString();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      socket.cut();
    }
  }

  /** The participant must learn of every end of a link. */
  void reportLoss() {
    while (true) {
      try {
        participant.accept(new ElectionInput.LinkLost(link, reason, sign));
        return;
      } catch (OutOfMemoryError e) {
        SupervisedThread.awaitMemory(e);
      }
    }
  }

  private Optional<ElectionAction> take() throws InterruptedException {
    return gate.take(() -> !queue.isEmpty(), queue::remove);
  }

  private void carryOut(Connection connection, ElectionAction action) {
    if (action instanceof ElectionAction.Send send) {
      for (List<String> words : send.commands()) {
        connection.sendCommand(
            access.command(Command.valueOf(words.get(0)), ""),
            words.subList(1, words.size()).toArray(String[]::new));
      }
      List<Object> replies = new ArrayList<>(connection.getMany(1));
      if (replies.get(0) instanceof JedisDataException e
          && DisconnectCause.ofLoss(e) == CoreInput.LinkDown.Sign.REJECTED) {
        throw e; // The server may close the connection, which alone would not show the cause.
      }
      replies.addAll(connection.getMany(send.commands().size() - 1));
      participant.accept(
          new ElectionInput.Replies(link, replies.stream().map(ElectionLink::plain).toList()));
    } else if (action instanceof ElectionAction.Execute execute) {
      execute(connection, execute.action());
    }
  }

  private static Object plain(@Nullable Object reply) {
    if (reply instanceof List<?> list) {
      return list.stream().map(ElectionLink::plain).toList();
    } else if (reply instanceof Exception error) {
      return new ElectionInput.ErrorReply(String.valueOf(error.getMessage()));
    }
    return reply instanceof Long number ? number : Connections.text(reply);
  }

  private void execute(Connection connection, CoreAction.ToLink action) {
    Target.Redis target = (Target.Redis) action.target();
    try {
      if (action instanceof CoreAction.Ping) {
        feed(new CoreInput.PingSent(target));
        feed(
            new CoreInput.Pong(
                target, Connections.ping(connection, access.command(Command.PING, ""))));
      } else {
        dialogues
            .computeIfAbsent(
                target, any -> new NodeDialogue(owner, target, access, this::feed, false))
            .carryOut(connection, action);
      }
    } catch (JedisDataException e) {
      log.debug("[{}] {} rejects {}: {}", owner, socket, action, Connections.reason(e));
    }
  }

  /** During a script, a PING can wait for seconds behind each earlier request. */
  private void reportBusy(String reply) {
    dialogues.keySet().forEach(node -> feed(new CoreInput.Pong(node, reply)));
  }

  private void feed(CoreInput input) {
    participant.accept(new ElectionInput.FromNode(link, (CoreInput.FromLink) input));
  }

  /** A setting that a switchover has changed is restored first. */
  void close() {
    gate.close();
    if (dialogues.values().stream().noneMatch(NodeDialogue::hasLastWords)) {
      socket.cut();
    }
  }
}
