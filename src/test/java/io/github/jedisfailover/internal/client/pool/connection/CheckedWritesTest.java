package io.github.jedisfailover.internal.client.pool.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.exceptions.JedisDataException;

class CheckedWritesTest {
  private static final JedisDataException ERROR = new JedisDataException("ERR");

  private final List<String> events = new ArrayList<>();
  private final List<Object> socket = new ArrayList<>();
  private final CheckedWrites writes =
      new CheckedWrites(new Writes(), true, null, () -> socket.remove(0));

  /** Treats only SET as a write. */
  private final class Writes implements WriteCheck {
    private boolean failed;

    @Override
    public boolean register(CommandArguments command) {
      return command.getCommand() == Command.SET;
    }

    @Override
    public void sendChecks(NodeConnection connection) {
      events.add("asked");
    }

    @Override
    public void replied(Object reply) {
      failed |= reply == ERROR;
    }

    @Override
    public void receiveChecks(NodeConnection connection) {
      events.add(failed ? "answered after an error" : "answered");
      failed = false;
    }

    @Override
    public void confirm(Object reply) {
      events.add("confirmed " + reply);
    }
  }

  private void send(Command... commands) {
    for (Command command : commands) {
      writes.sends(new CommandArguments(command), false);
    }
    writes.leaves();
  }

  private void reply(Object... replies) {
    for (Object reply : replies) {
      socket.add(reply);
      writes.read();
    }
  }

  @Test
  void aReadIsNotChecked() {
    send(Command.GET);
    reply("a");
    assertThat(events).isEmpty();
  }

  @Test
  void oneCheckFollowsAllCommandsThatAreFlushedWithAWrite() {
    send(Command.SET, Command.GET);
    reply("a", "b");
    assertThat(events).containsExactly("asked", "answered", "confirmed b");
  }

  @Test
  void repliesThatPrecedeACheckAreReadBeforeTheNextCommand() {
    send(Command.SET, Command.GET);
    reply("a");
    socket.add("b");
    send(Command.SET);
    socket.add("c");

    assertThat(List.of(writes.read(), writes.read())).containsExactly("b", "c");
    assertThat(events).containsExactly("asked", "answered", "asked", "answered", "confirmed c");
  }

  @Test
  void messagesOfASubscriptionAreNotCountedAsReplies() {
    send(Command.SUBSCRIBE);
    reply("subscribed", "message", "message");
    send(Command.UNSUBSCRIBE);
    reply("unsubscribed");
    events.clear();

    send(Command.SET);
    reply("OK");

    assertThat(events).containsExactly("asked", "answered", "confirmed OK");
  }

  @Test
  void aTransactionIsCheckedAtExec() {
    writes.sends(new CommandArguments(Command.MULTI), true);
    writes.sends(new CommandArguments(Command.SET), true);
    writes.leaves();
    reply("OK", "QUEUED");
    events.clear();
    send(Command.EXEC);
    reply("a");
    send(Command.GET);
    assertThat(events).containsExactly("asked", "answered", "confirmed a");
  }

  @Test
  void aDiscardedTransactionIsNotChecked() {
    writes.sends(new CommandArguments(Command.MULTI), true);
    writes.sends(new CommandArguments(Command.SET), true);
    send(Command.DISCARD);
    assertThat(events).isEmpty();
  }

  @Test
  void aCallWithSeveralWritesIsConfirmedOnce() {
    send(Command.SET, Command.SET);
    List<String> all =
        writes.whole(
            () -> {
              reply("a", "b");
              return List.of("a", "b");
            });
    assertThat(all).hasSize(2);
    assertThat(events).containsExactly("asked", "answered", "confirmed [a, b]");
  }

  @Test
  void anErrorReplyIsConfirmedAndRethrown() {
    send(Command.SET);
    assertThatThrownBy(
            () ->
                writes.whole(
                    () -> {
                      reply(ERROR);
                      throw ERROR;
                    }))
        .isSameAs(ERROR);
    assertThat(events).containsExactly("asked", "answered after an error", "confirmed " + ERROR);
  }
}
