package io.github.jedisfailover.internal.client.subscription;

import io.github.jedisfailover.internal.base.connection.Connections;
import io.github.jedisfailover.internal.base.jedis.MarkerFilter;
import io.github.jedisfailover.internal.base.runtime.Entropy;
import io.github.jedisfailover.internal.client.pool.PubSubLink;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Connection;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisDataException;

/**
 * Joins the messages of two connections without a gap and without a duplicate.
 *
 * <p>After a switchover, the former master replicates from the new one. Both therefore deliver the
 * same messages in the same order. The subscription publishes a unique mark while it listens to
 * both. It takes the messages before the mark from the former connection, and those after the mark
 * from the next one. Each step reads ahead of the listener, so a slow listener does not delay it.
 * Not thread-safe.
 */
@NullMarked
final class Splice {
  static final Channel CHANNEL = new Channel(Channel.Kind.CHANNEL, MarkerFilter.CHANNEL);

  private static final Pattern DENIAL = Pattern.compile("channel|'subscribe'");

  private final PubSubLink former;
  private final BooleanSupplier overdue;
  private final String mark = MarkerFilter.SPLICE + Entropy.id();
  private final ReadAhead beforeMark = new ReadAhead();
  private final ReadAhead afterMark = new ReadAhead();
  private final List<Object> renewals = new ArrayList<>();

  /**
   * @param overdue ends the wait at the next node. The former connection is closed with its pool
   */
  Splice(PubSubLink former, BooleanSupplier overdue) {
    this.former = former;
    this.overdue = overdue;
  }

  /** Returns once the former connection is certain to deliver the mark that its node receives. */
  void prepare() {
    former.send(command(Command.SUBSCRIBE));
    while (true) {
      try {
        readUntil(former, new Confirmation(CHANNEL, true)::isReply, beforeMark::add);
        return;
      } catch (JedisDataException e) {
        if (DENIAL.matcher(String.valueOf(e.getMessage())).find()) {
          throw e; // Another error answers an earlier PING.
        }
      }
    }
  }

  /**
   * Publishes the mark, and discards the messages that precede it on the next connection.
   *
   * @param next has been sent the listener's subscriptions, and no other thread uses it yet
   * @param master publishes the mark
   * @param renewed receives the confirmations of the listener's subscriptions
   */
  void begin(PubSubLink next, Connection master, Consumer<Object> renewed) {
    next.send(command(Command.SUBSCRIBE));
    readUntil(
        next,
        new Confirmation(CHANNEL, true)::isReply,
        event -> {
          if (Confirmation.of(event) != null) {
            renewals.add(event);
          }
        });
    Connections.reply(master, Command.PUBLISH, MarkerFilter.CHANNEL, mark);
    readUntil(next, this::isMark, event -> {});
    next.send(command(Command.UNSUBSCRIBE));
    readUntil(next, new Confirmation(CHANNEL, false)::isReply, afterMark::add);
    renewals.forEach(renewed);
  }

  /** Reads the remaining messages of the former connection. */
  void complete() {
    readUntil(former, this::isMark, beforeMark::add);
  }

  ReadAhead beforeMark() {
    return beforeMark;
  }

  /**
   * @param withGap whether the listener also receives the confirmations, as after a reconnection
   */
  ReadAhead afterMark(boolean withGap) {
    if (withGap) {
      afterMark.addFirst(renewals);
    }
    return afterMark;
  }

  private void readUntil(PubSubLink link, Predicate<Object> end, Consumer<Object> events) {
    for (Object reply = link.read(); !end.test(reply); reply = link.read()) {
      if (PubSubReplies.isEvent(reply) && !concernsChannel(reply)) {
        events.accept(reply);
      }
      if (beforeMark.isFull() || afterMark.isFull()) {
        throw new JedisConnectionException("too many messages are unread");
      }
      if (!link.equals(former) && overdue.getAsBoolean()) {
        throw new JedisConnectionException("the next node has not replied in time");
      }
    }
  }

  /** Returns whether the reply exists only because of the subscription to the mark's channel. */
  static boolean concernsChannel(Object reply) {
    return reply instanceof List<?> parts
        && parts.size() == 3
        && List.of("message", "subscribe").contains(Connections.text(parts.get(0)))
        && MarkerFilter.CHANNEL.equals(Connections.text(parts.get(1)));
  }

  private boolean isMark(Object reply) {
    return concernsChannel(reply) && mark.equals(Connections.text(((List<?>) reply).get(2)));
  }

  private static CommandArguments command(Command name) {
    return new CommandArguments(name).add(MarkerFilter.CHANNEL);
  }
}
