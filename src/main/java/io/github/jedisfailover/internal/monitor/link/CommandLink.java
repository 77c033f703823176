package io.github.jedisfailover.internal.monitor.link;

import io.github.jedisfailover.internal.base.connection.Connections;
import io.github.jedisfailover.internal.base.connection.LinkSocket;
import io.github.jedisfailover.internal.base.runtime.Log;
import io.github.jedisfailover.internal.base.text.ServerError;
import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import io.github.jedisfailover.internal.monitor.core.message.CoreInput.LinkDown;
import io.github.jedisfailover.internal.monitor.core.message.CoreInput.LinkDown.Sign;
import io.github.jedisfailover.internal.monitor.core.message.Hello;
import io.github.jedisfailover.internal.monitor.core.message.Target;
import io.github.jedisfailover.internal.monitor.wire.HelloCodec;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import redis.clients.jedis.Connection;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.commands.ProtocolCommand;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisException;

/**
 * The command connection of one link: one thread connects, sends what waits in the queue and reads
 * each reply. A lost connection is opened again at once, then at the given pace.
 */
final class CommandLink implements Link, Runnable {
  private static final Log log = Log.of(CommandLink.class);

  private static final Set<ServerError> REFUSALS =
      EnumSet.of(ServerError.NOAUTH, ServerError.WRONGPASS, ServerError.NOPERM);

  /** What is said to one kind of far end besides ping and hello. */
  interface Dialogue {
    /**
     * Sends one action and feeds what comes of it.
     *
     * @throws JedisDataException if the far end refuses it; nothing comes of it then
     */
    void carryOut(Connection connection, CoreAction action);

    /** Whether something is to be put right before the link may end. */
    default boolean hasLastWords() {
      return false;
    }

    /** Puts it right. */
    default void sayLastWords(Connection connection) {}
  }

  private final String owner;
  private final Target target;
  private final LinkSocket socket;
  private final Dialogue dialogue;
  private final LinkAccess access;
  private final Consumer<CoreInput> core;
  private final long retryMillis;
  private final LinkQueue queue = new LinkQueue();
  private long failures;
  private boolean reached;
  private boolean reportedUp;
  private boolean told; // that it cannot be reached
  private boolean loginRefused;

  CommandLink(
      String owner,
      Target target,
      LinkSocket socket,
      Dialogue dialogue,
      LinkAccess access,
      Consumer<CoreInput> core,
      long retryMillis) {
    this.owner = owner;
    this.target = target;
    this.socket = socket;
    this.dialogue = dialogue;
    this.access = access;
    this.core = core;
    this.retryMillis = retryMillis;
  }

  @Override
  public void offer(CoreAction action) {
    queue.offer(action);
  }

  @Override
  public void run() {
    if (reportedUp) { // An error has ended the connection, and the core still awaits its replies.
      core.accept(new LinkDown(target, "an error in this JVM", Sign.NONE));
      reportedUp = false;
    }
    try {
      while (!queue.isClosed()) {
        // after the loss of a working connection at once: a role change kills connections
        if (!talk() && !queue.pause(pauseMillis())) {
          return;
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private long pauseMillis() {
    return failures < LinkDown.SOON ? LinkDown.SOON_MILLIS : retryMillis;
  }

  /** Returns whether there was a connection that worked. */
  private boolean talk() throws InterruptedException {
    Connection connection;
    try {
      connection = socket.connect(busy -> core.accept(new CoreInput.Pong(target, busy)));
    } catch (JedisException e) {
      down(e, true);
      return false;
    }
    boolean worked = false;
    try {
      up();
      Optional<CoreAction> action = queue.take();
      while (action.isPresent()) {
        carryOut(connection, action.get());
        worked = true;
        action = queue.take();
      }
    } catch (JedisException e) {
      down(e, false);
    } finally {
      farewell(connection);
    }
    return worked;
  }

  private void farewell(Connection connection) {
    try {
      if (queue.isClosed() && dialogue.hasLastWords()) {
        dialogue.sayLastWords(connection);
      }
    } catch (JedisException e) {
      log.debug(
          "[{}] Cannot send the final commands to {}: {}",
          owner,
          target.address(),
          Connections.reason(e));
    } finally {
      Connections.close(connection);
    }
  }

  /** An error reply ends the question, not the connection. */
  private void carryOut(Connection connection, CoreAction action) {
    try {
      if (action instanceof CoreAction.Ping) {
        core.accept(new CoreInput.PingSent(target));
        String answer = Connections.ping(connection, access.command(Command.PING, ""));
        noteLogin(answer);
        core.accept(new CoreInput.Pong(target, answer));
      } else if (action instanceof CoreAction.SayHello hello) {
        Hello text = hello.hello().from(socket.localHost());
        ProtocolCommand publish = access.command(Command.PUBLISH, text.masterName());
        Connections.ask(connection, publish, HelloCodec.CHANNEL, HelloCodec.encode(text));
        core.accept(new CoreInput.HelloSaid(target));
      } else {
        dialogue.carryOut(connection, action);
      }
    } catch (JedisDataException e) {
      String what = action.getClass().getSimpleName();
      log.debug("[{}] {} refused by {}: {}", owner, what, target.address(), e.getMessage());
    }
  }

  /** Such a node is silent to the core: somebody has to be told why. */
  private void noteLogin(String answer) {
    boolean refused = REFUSALS.contains(ServerError.of(answer)) || answer.startsWith("ERR AUTH");
    if (refused && !loginRefused) {
      log.warn(
          "[{}] {} rejects {} credentials and counts as down: {}. Correct the"
              + " user, password or ACL permissions",
          owner,
          target.address(),
          access.loginSource().determiner(),
          answer);
    }
    loginRefused = refused;
  }

  private void up() {
    if (told) {
      log.info("[{}] Connected to {} at attempt {}", owner, target.address(), failures + 1);
    }
    told = false;
    reached = true;
    failures = 0;
    queue.clear();
    reportedUp = true;
    core.accept(new CoreInput.LinkUp(target));
  }

  private void down(JedisException e, boolean connecting) {
    if (queue.isClosed()) {
      return;
    }
    String reason = Connections.reason(e);
    noteLogin(reason);
    failures += connecting ? 1 : 0;
    boolean unknown = !reached && target instanceof Target.Redis; // of all others the core tells
    if (unknown && !told && !loginRefused) {
      told = true;
      log.warn("[{}] Cannot connect to {}: {}", owner, target.address(), reason);
    } else {
      log.debug("[{}] link to {} is down: {}", owner, target.address(), reason);
    }
    Sign loss = socket.isDropped() ? Sign.NONE : DisconnectCause.ofLoss(e);
    // A server that exits after a long hang resets a connection that still awaits its login.
    Sign sign = connecting && loss != Sign.CLOSED ? DisconnectCause.ofAttempt(e) : loss;
    core.accept(new LinkDown(target, reason, sign));
    reportedUp = false;
  }

  @Override
  public void cut() {
    socket.drop();
  }

  @Override
  public void close() {
    queue.close();
    if (!dialogue.hasLastWords()) {
      socket.cut();
    }
  }
}
