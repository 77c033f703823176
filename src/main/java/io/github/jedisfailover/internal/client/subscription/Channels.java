package io.github.jedisfailover.internal.client.subscription;

import io.github.jedisfailover.internal.client.subscription.Channel.Kind;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.args.Rawable;

/**
 * What a listener wants to hear, what it believes to hear, and what the node has yet to confirm.
 * Not thread-safe.
 */
final class Channels {
  private final Set<Channel> wanted = new LinkedHashSet<>();
  private final Set<Channel> believed = new LinkedHashSet<>();
  private final Set<Channel> unconfirmed = new LinkedHashSet<>();
  private final OwedConfirmations owed = new OwedConfirmations();

  /** The listener sends this. */
  void asked(CommandArguments command) {
    for (Kind kind : Kind.values()) {
      if (command.getCommand() == kind.begin) {
        names(command).forEach(name -> ask(new Channel(kind, name), true, false));
      } else if (command.getCommand() == kind.end && command.size() == 1) {
        List<Channel> all = wanted.stream().filter(c -> c.kind() == kind).toList();
        (all.isEmpty() ? List.of(new Channel(kind, null)) : all).forEach(c -> ask(c, false, true));
      } else if (command.getCommand() == kind.end) {
        names(command).forEach(name -> ask(new Channel(kind, name), false, false));
      }
    }
  }

  private void ask(Channel channel, boolean subscribes, boolean ofAll) {
    Confirmation confirmation = new Confirmation(channel, subscribes);
    apply(confirmation, wanted);
    owed.add(confirmation, ofAll);
  }

  private static void apply(Confirmation change, Set<Channel> channels) {
    if (change.subscribes()) {
      channels.add(change.channel());
    } else {
      channels.remove(change.channel());
    }
  }

  static boolean subscribesToNothing(CommandArguments command) {
    return command.size() == 1
        && Arrays.stream(Kind.values()).anyMatch(kind -> command.getCommand() == kind.begin);
  }

  static List<String> names(CommandArguments command) {
    List<String> names = new ArrayList<>();
    for (Rawable name : command) {
      names.add(text(name.getRaw()));
    }
    return names.subList(1, names.size()); // the first is the command
  }

  /**
   * Returns what the listener receives for a message or confirmation of the current connection, or
   * null for nothing.
   */
  Object told(Object event) {
    Confirmation reply = Confirmation.of(event);
    if (reply == null) {
      return ifSubscribed(event);
    }
    if (unconfirmed.remove(reply.channel()) && reply.subscribes()) {
      return believed.contains(reply.channel()) ? event : null; // Otherwise an orphan follows.
    }
    Confirmation told = owed.remove(reply);
    apply(told, believed);
    return told.toReply((Long) ((List<?>) event).get(2));
  }

  /** Works like {@link #told} for a closed connection, which confirms no renewal. */
  Object toldFromBacklog(Object event) {
    Confirmation reply = Confirmation.of(event);
    if (reply == null) {
      return ifSubscribed(event);
    }
    if (owed.beginsWith(reply)) {
      return tellFirst();
    }
    return reply.subscribes() && believed.contains(reply.channel()) ? event : null;
  }

  /** Drops a message that has overtaken the confirmation of its channel. */
  private Object ifSubscribed(Object message) {
    if (!owesOwnReply() || !(((List<?>) message).get(1) instanceof byte[] name)) {
      return message;
    }
    return Arrays.stream(Kind.values()).anyMatch(k -> believed.contains(new Channel(k, text(name))))
        ? message
        : null;
  }

  /**
   * Returns the next confirmation that no node will send, or null. A subscribe waits until a node
   * delivers its messages, unless the listener has already left that channel.
   */
  Object ownReply() {
    Confirmation next = owed.firstOrphan();
    Set<Channel> awaited = owed.isConnected() ? unconfirmed : wanted;
    return next == null || next.subscribes() && awaited.contains(next.channel())
        ? null
        : tellFirst();
  }

  private Object tellFirst() {
    Confirmation told = owed.removeFirst();
    apply(told, believed);
    // The count 0 would end the listener's loop before its later subscribe is confirmed.
    return told.toReply(believed.isEmpty() && owed.containsSubscribe() ? 1 : believed.size());
  }

  /** Returns the position of the listener's next command. */
  long position() {
    return owed.end();
  }

  boolean owesReplyBefore(long position) {
    return owed.containsAnyBefore(position);
  }

  boolean owesOwnReply() {
    return owed.firstOrphan() != null;
  }

  void interrupted() {
    owed.disconnected();
  }

  boolean wants(Channel channel) {
    return wanted.contains(channel);
  }

  boolean wantsNothing() {
    return wanted.isEmpty();
  }

  /** Unsubscribes from everything. The last reply has the count 0, which ends the loop. */
  void wantNothing() {
    List.copyOf(wanted).forEach(channel -> ask(channel, false, false));
    if (owed.isEmpty()) {
      ask(new Channel(Kind.CHANNEL, null), false, false);
    }
  }

  boolean believesNothing() {
    return believed.isEmpty();
  }

  /** Whether a new node has confirmed all that was asked of it. */
  boolean isConfirmed() {
    return unconfirmed.isEmpty();
  }

  /** Returns whether every change of the subscription has been answered. */
  boolean isSettled() {
    return isConfirmed() && owed.isEmpty();
  }

  /** For a new node: asks for all that is wanted. */
  List<CommandArguments> renewal() {
    owed.connected();
    unconfirmed.clear();
    unconfirmed.addAll(wanted);
    return Arrays.stream(Kind.values()).map(this::subscribeAll).flatMap(Optional::stream).toList();
  }

  private Optional<CommandArguments> subscribeAll(Kind kind) {
    CommandArguments command = new CommandArguments(kind.begin);
    wanted.stream().filter(c -> c.kind() == kind).forEach(c -> command.add(bytes(c.name())));
    return command.size() == 1 ? Optional.empty() : Optional.of(command);
  }

  static String text(byte[] raw) {
    return new String(raw, StandardCharsets.ISO_8859_1);
  }

  static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.ISO_8859_1);
  }
}
