package io.github.jedisfailover.internal.client.subscription;

import io.github.jedisfailover.event.GapListener;
import io.github.jedisfailover.internal.base.runtime.Log;
import io.github.jedisfailover.internal.client.execution.call.Attempt;
import io.github.jedisfailover.internal.client.execution.call.CallContext;
import io.github.jedisfailover.internal.client.execution.call.NodeSearch;
import io.github.jedisfailover.internal.client.execution.call.RoutingExecutor;
import io.github.jedisfailover.internal.client.execution.call.Subscribers;
import io.github.jedisfailover.internal.client.execution.failure.FailureClassifier;
import io.github.jedisfailover.internal.client.execution.route.Lane;
import io.github.jedisfailover.internal.client.execution.stats.CallsInFlight;
import io.github.jedisfailover.internal.client.pool.PubSubLink;
import io.github.jedisfailover.internal.client.pool.connection.NodeConnection;
import io.github.jedisfailover.internal.client.routing.CommandIntent;
import io.github.jedisfailover.internal.client.routing.RouteTable;
import io.github.jedisfailover.topology.NodeRole;
import io.github.jedisfailover.topology.TopologySnapshot;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Connection;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.RedisProtocol;
import redis.clients.jedis.authentication.AuthXManager;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisException;

/**
 * One subscription, as long as the application wants it: looks like a connection to Jedis' listener
 * and is one real connection after the other.
 *
 * <p>The listener's own loop goes on through all of them. It reads in one thread; any thread may
 * send.
 */
public final class Subscription extends Connection implements Subscribers.Movable {
  private static final Log log = Log.of(Subscription.class);
  private static final CommandArguments BORROW = new CommandArguments(Protocol.Command.PING);
  private static final int SHORTEST_SILENCE_MILLIS = 1_000;
  private static final long PROBE_WAIT_NANOS = 250_000_000;

  private final CallContext context;
  private final CallsInFlight calls;
  private final AtomicBoolean counted = new AtomicBoolean();
  private final NodeSearch search;
  private final Object listener;
  private final boolean byReadFrom;
  private final BreakWatch breaks;
  private final int turn =
      System.identityHashCode(this); // so that subscriptions share the replicas
  private final Heartbeat heartbeat = new Heartbeat();
  private final Conversation conversation = new Conversation();
  private volatile boolean hearsMaster; // by what it listens to
  private volatile boolean moves;
  private volatile boolean started;
  private volatile boolean cancelled;
  private volatile Lane lane;
  // Of the reading thread:
  private final Backlog backlog = new Backlog();
  private TopologySnapshot.Version tried;
  private int attempts; // in vain, one after the other
  private long retryAt;
  private long gapSince;
  private boolean interrupted;
  private boolean refusalLogged;

  private Subscription(
      CallContext context, CallsInFlight calls, Object listener, boolean throwsAtBreak) {
    this.breaks = new BreakWatch(throwsAtBreak);
    this.calls = calls;
    this.context = context;
    this.search = new NodeSearch(context);
    this.listener = listener;
    this.byReadFrom = context.config().subscribeByReadFrom();
    // Jedis checks the protocol before it is negotiated, so start() repeats that check.
    this.protocol = RedisProtocol.RESP3;
  }

  private CommandIntent intent() {
    return byReadFrom && !hearsMaster ? CommandIntent.ANY_NODE : CommandIntent.MASTER_ONLY;
  }

  /** The listener's first read connects, so that it can unsubscribe while there is no master. */
  public static Subscription open(CallContext context, CallsInFlight calls, Object listener) {
    return new Subscription(context, calls, listener, false);
  }

  /**
   * Works like {@link #open}, but throws if the connection breaks while its server keeps running.
   * Code for a {@code JedisPool} recovers in its own loop, and a {@link GapListener} needs none.
   */
  public static Subscription ofPool(CallContext context, CallsInFlight calls, Object listener) {
    return new Subscription(context, calls, listener, !(listener instanceof GapListener));
  }

  /** The client's counters take a subscription for a call while it awaits or has a connection. */
  private void countedAsCall(boolean now) {
    if (counted.getAndSet(now) != now) {
      calls.add(now ? -1 : 1);
    }
  }

  /** Unlike a reconnection, the first connection has the deadline of a call. */
  private void start(BooleanSupplier unwanted) {
    started = true;
    if (!context.subscribers().add(this)) {
      throw RoutingExecutor.closedClient(context);
    }
    countedAsCall(true);
    search.runUnless(unwanted, BORROW, intent(), turn, (node, rounds) -> connect(node));
    if (protocol != RedisProtocol.RESP3 && isTokenBasedAuthenticationEnabled()) {
      throw new JedisException(
          "Subscriptions with token-based authentication are not supported with RESP2. Set the protocol to RESP3");
    }
  }

  private void use(Lane node, PubSubLink made, Runnable renewal) {
    int silence =
        Math.max(SHORTEST_SILENCE_MILLIS, context.config().clientConfig().getSocketTimeoutMillis());
    try {
      made.open(silence, () -> onSilence(node, made));
      heartbeat.reset(context.clock().nanos());
      lane = node;
      protocol = made.protocol();
      renewal.run();
    } catch (JedisException e) {
      made.close();
      throw e;
    }
    countedAsCall(true);
    if (cancelled) {
      made.cut();
    }
  }

  /** Ends the subscription as closing the client does, without a server. Any thread may call it. */
  @Override
  public void cancel() {
    cancelled = true;
    PubSubLink link = conversation.link();
    if (link != null) {
      link.cut();
    }
  }

  @Override
  public void wake() {
    PubSubLink link = conversation.link();
    try {
      if (link != null && mustMove()) {
        Heartbeat.wake(link);
      }
    } catch (JedisConnectionException e) {
      log.debug("[{}] Cannot wake a subscription", context.config().clientName(), e);
    }
  }

  private boolean isSwitchover() {
    return context.switchovers().get().recent() != null;
  }

  private boolean mustMove() {
    if (!lane.pool().isRetired() || !isSwitchover() || isOver()) {
      return false;
    }
    // Each moment at a replica costs keyspace events.
    return hearsMaster
        || lane.pool().isRetiredSince(context.clock().nanos() - Subscribers.LINGER.toNanos());
  }

  private void move(PubSubLink former) {
    gapSince = interrupted ? gapSince : heartbeat.completeUntil();
    boolean listening = conversation.interrupted();
    new Move(context, conversation, new NextNode(), former).run(backlog);
    interrupted |= listening && !backlog.isComplete();
    countedAsCall(conversation.link() != null);
  }

  private final class NextNode implements Move.Target {
    @Override
    public <T> Optional<T> find(BooleanSupplier late, boolean master, Function<Lane, T> step) {
      CommandIntent where = master ? CommandIntent.MASTER_ONLY : intent();
      return search.runUnless(
          () -> isOver() || late.getAsBoolean(),
          BORROW,
          where,
          turn,
          (node, rounds) -> step.apply(node));
    }

    @Override
    public PubSubLink borrow(Lane node) {
      return Subscription.this.borrow(node);
    }

    @Override
    public void use(Lane node, PubSubLink link, Runnable renewal) {
      Subscription.this.use(node, link, renewal);
    }

    @Override
    public boolean needsMasterEvents() {
      return hearsMaster;
    }
  }

  private boolean isOver() {
    return cancelled || context.closed().getAsBoolean();
  }

  /**
   * A stalled master delivers the waiting messages only to the connections that it already has, and
   * no other node receives them earlier. While a replica stalls, the other nodes do.
   */
  private void onSilence(Lane node, PubSubLink link) {
    if (!link.equals(conversation.link())) {
      throw new JedisConnectionException("the mark has not arrived"); // A splice reads it.
    }
    boolean master = node.pool().role() == NodeRole.MASTER;
    heartbeat.silence(
        link,
        isSwitchover() || (master ? !node.pool().isRetired() : isRouted(node)),
        master && !conversation.wantsNothing(),
        context.clock().nanos(),
        since -> answersElsewhere(node, since));
  }

  /** Reports the silence to the topology source, and probes the node. */
  private boolean answersElsewhere(Lane node, long since) {
    context.trouble().accept(node.pool().address());
    return node.pool().probe().responds(PROBE_WAIT_NANOS)
        && node.pool().evidence().heardAt() - since > 0;
  }

  /** A replica that lost its master hears nothing any more, and says nothing of it. */
  private boolean isRouted(Lane node) {
    RouteTable<Lane> table = context.routes().table();
    CommandIntent intent = intent();
    if (intent == CommandIntent.ANY_NODE && table.avoided().contains(node)) {
      return table.isFirstChoice(node::equals); // It may be stalled, and then delivers nothing.
    }
    for (int i = 0; i < table.candidates(intent); i++) {
      if (node.equals(table.candidate(intent, 0, i))) {
        return true;
      }
    }
    return false;
  }

  /** The next reply or message, from whichever node it comes. */
  @Override
  public Object getUnflushedObject() {
    if (!started) {
      start(() -> cancelled || conversation.wantsNothing());
    }
    while (true) {
      tellGap();
      PubSubLink link = conversation.link();
      if (link != null && link.isCut()) {
        lost(link, new JedisConnectionException("the connection was closed"));
        backlog.add(link);
        continue;
      }
      if (link != null && mustMove() && !conversation.wantsNothing()) {
        move(link);
        continue;
      }
      Object reply = backlog.isEmpty() ? next(link) : nextOfBacklog(link != null);
      if (reply != null) {
        return reply;
      }
    }
  }

  /** Subscribes again first, so that a slow listener misses no more than a fast one. */
  private Object nextOfBacklog(boolean connected) {
    if (isOver()) {
      backlog.clear();
      return null;
    }
    if (!connected
        && !conversation.wantsNothing()
        && !breaks.isUnexplained()
        && pauseNanos() == 0) {
      connectOnce();
    }
    Object reply = backlog.next();
    if (reply == null) {
      return null;
    }
    interrupted |=
        !backlog.isComplete(); // Even the listener's first confirmation may be in the backlog.
    context.following().messageReceived();
    return conversation.heardFromBacklog(reply);
  }

  /** Returns null if this step has produced nothing for the listener. */
  private Object next(PubSubLink link) {
    Object own = conversation.ownReply();
    if (own != null) {
      return own;
    }
    if (link == null) {
      connectOrPause();
      return null;
    }
    try {
      checkpoint(link);
      Object reply = link.read();
      Object told =
          heartbeat.isPong(reply, context.clock().nanos()) ? null : conversation.heard(reply);
      if (told != null) {
        context.following().messageReceived();
      }
      return told;
    } catch (JedisConnectionException e) {
      lost(link, e);
    } catch (JedisDataException e) {
      if (interrupted && !conversation.isConfirmed() && isTemporary(e)) {
        renewalRefused(link, e);
      } else if (!mustMove() && !heartbeat.isRefused(context.clock().nanos())) {
        throw e; // Otherwise it may answer a PING of the client, and a move repeats each subscribe.
      }
    }
    return null;
  }

  /**
   * Redis 8.8 refuses new subscriptions at {@code maxmemory}, and any server does during a slow
   * script.
   */
  private static boolean isTemporary(JedisDataException error) {
    return FailureClassifier.isOutOfSpace(error) || FailureClassifier.isRefusal(error.getMessage());
  }

  /**
   * The next attempt follows after the usual pause. The refusal does not count against the node.
   */
  private void renewalRefused(PubSubLink link, JedisDataException refusal) {
    if (!refusalLogged) {
      refusalLogged = true;
      log.warn(
          "[{}] {} refuses to renew a subscription ({}). The client keeps trying, and the listener"
              + " misses messages until it succeeds",
          context.config().clientName(),
          lane.pool().address(),
          refusal.getMessage());
    }
    leave(link);
  }

  /**
   * A listener that is behind sends nothing. If the server has closed the connection, its host
   * would respond with a reset and discard the messages that it has yet to send.
   */
  private void checkpoint(PubSubLink link) {
    long now = context.clock().nanos();
    if (heartbeat.isCheckpointDue(now) && !lane.pool().isRetired() && link.isDrained()) {
      conversation.sendIfSettled(() -> heartbeat.ping(link, now));
    }
  }

  private void leave(PubSubLink broken) {
    if (!interrupted) {
      gapSince = heartbeat.completeUntil();
    }
    interrupted |= conversation.interrupted();
    broken.close();
    countedAsCall(false);
  }

  private void lost(PubSubLink broken, JedisConnectionException cause) {
    leave(broken);
    boolean moved = moves;
    moves = false;
    if (!moved && !isOver()) {
      log.info(
          "[{}] subscription on {} interrupted: {}",
          context.config().clientName(),
          lane.pool().address(),
          cause.getMessage());
      Attempt.book(lane, cause, context.trouble());
      breaks.broke(cause);
    }
  }

  /**
   * One look at the nodes, or a short wait after one: the listener may unsubscribe in the meantime,
   * and a node that breaks each connection at once must not be called without a pause.
   */
  private void connectOrPause() {
    if (conversation.endsHere(isOver())) {
      return;
    }
    breaks.throwIfUnexplained();
    long pause = pauseNanos();
    if (pause == 0) {
      connectOnce();
    } else {
      context.topology().awaitNewerThan(tried, Duration.ofNanos(pause));
      tried = null;
    }
  }

  /** Returns the time until the next attempt. A new topology ends the pause. */
  private long pauseNanos() {
    return context.routes().table().version().equals(tried)
        ? Math.max(0, retryAt - context.clock().nanos())
        : 0;
  }

  private void connectOnce() {
    tried = context.routes().table().version();
    search
        .once(BORROW, intent(), turn, (lane, rounds) -> connect(lane))
        .ifPresent(e -> log.debug("[{}] no subscription yet", context.config().clientName(), e));
    attempts++;
    retryAt = context.clock().nanos() + search.pause(attempts).toNanos();
  }

  private Lane connect(Lane node) {
    PubSubLink made = borrow(node);
    if (breaks.isUnexplained()) {
      made.close();
    } else {
      use(node, made, () -> conversation.continueOn(made));
    }
    return node;
  }

  private PubSubLink borrow(Lane node) {
    return node.pool().borrowForPubSub(connection -> prepare(node, connection));
  }

  private void prepare(Lane node, NodeConnection connection) {
    if (!node.isReplica()) {
      context.keyspaceFlags().addAt(node.pool(), connection);
    }
    breaks.connected(node.pool(), connection);
  }

  private void tellGap() {
    if (!interrupted || !backlog.isEmpty() || !conversation.isConfirmed()) {
      return;
    }
    interrupted = false;
    refusalLogged = false;
    tried = null;
    attempts = 0;
    Duration gap = Duration.ofNanos(context.clock().nanos() - gapSince);
    log.info(
        "[{}] subscription resumed on {}. Messages of up to {} ms may have been missed",
        context.config().clientName(),
        lane.pool().address(),
        gap.toMillis());
    context.watch().subscriptionGap(lane.pool().address(), gap.toMillis());
    if (listener instanceof GapListener told) {
      told.onGap(gap);
    }
  }

  @Override
  public void sendCommand(CommandArguments command) {
    if (!started && Channels.subscribesToNothing(command)) {
      start(() -> false); // The server rejects the command.
    }
    PubSubLink before = conversation.link();
    if (!hearsMaster && MasterOnlyChannels.isAskedFor(command)) {
      hearsMaster = true;
      if (byReadFrom && before != null) {
        moves = true;
        before.cut(); // the reader goes on at the master, with all that is wanted
      }
    }
    conversation.say(command);
  }

  /** Everything is sent at once. */
  @Override
  protected void flush() {}

  @Override
  public void setTimeoutInfinite() {}

  @Override
  public void rollbackTimeout() {}

  @Override
  protected AuthXManager getAuthXManager() {
    return context.config().clientConfig().getAuthXManager();
  }

  @Override
  protected boolean isTokenBasedAuthenticationEnabled() {
    return getAuthXManager() != null;
  }

  @Override
  public void close() {
    backlog.clear(); // The listener keeps its reference to this connection.
    context.subscribers().remove(this);
    conversation.end();
    countedAsCall(false);
  }
}
