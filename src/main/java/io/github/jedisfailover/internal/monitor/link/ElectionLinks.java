package io.github.jedisfailover.internal.monitor.link;

import io.github.jedisfailover.internal.base.connection.HandshakeProbes;
import io.github.jedisfailover.internal.base.connection.LinkSocket;
import io.github.jedisfailover.internal.base.replication.CopiesWish;
import io.github.jedisfailover.internal.base.runtime.DaemonThreads;
import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import io.github.jedisfailover.internal.monitor.election.message.ElectionAction;
import io.github.jedisfailover.internal.monitor.election.message.ElectionInput;
import io.github.jedisfailover.topology.NodeAddress;
import java.net.ConnectException;
import java.net.SocketException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.exceptions.JedisConnectionException;

/** Owns all connections of one participant in node election. Never blocks its callers. */
@NullMarked
public final class ElectionLinks implements AutoCloseable {
  private static final LinkTiming TIMING = LinkTiming.forNode(2_000);
  private static final long SPARE_MILLIS = 1_500;

  /** Closing a link does not end a thread that is blocked in the application's code. */
  static final int MAX_LINKS_PER_NODE = 8;

  private final DaemonThreads threads;
  private final LinkAccess access;
  private final List<String> channels;
  private final boolean keepAlive;
  private final HandshakeProbes probes;
  private final LinkAccess.ScriptKills kills;
  private final Consumer<ElectionInput> participant;
  private final Map<Long, ElectionLink> links = new ConcurrentHashMap<>();
  private final Map<NodeAddress, ElectionSubscription> subscriptions = new ConcurrentHashMap<>();
  private final Map<ElectionLink, NodeAddress> unfinished = new ConcurrentHashMap<>();
  private final BlockingQueue<ElectionLink> waiting = new LinkedBlockingQueue<>();

  /** One permit for each thread that runs or is starting, and that no link needs. */
  private final Semaphore spareThreads = new Semaphore(0);

  private volatile ElectionAction.Ask asked = new ElectionAction.Ask(CopiesWish.NONE, false);
  private volatile boolean closed;

  /**
   * @param channels to subscribe to on each node; empty for a client that never leads
   * @param keepAlive whether a subscription expires if the node's kernel stops answering
   */
  public ElectionLinks(
      DaemonThreads threads,
      LinkAccess access,
      List<String> channels,
      boolean keepAlive,
      Consumer<ElectionInput> participant) {
    this.threads = threads;
    this.access = access;
    this.channels = channels;
    this.participant = participant;
    this.keepAlive = keepAlive;
    probes = access.probes(threads, CoreAction.Dial.TIMEOUT_MILLIS);
    kills =
        access.scriptKills(
            threads, TIMING, result -> participant.accept(new ElectionInput.KillAnswered(result)));
  }

  /** Runs the code with which a connection's thread reports a crash, so that it is loaded. */
  public static void rehearseCrash() {
    DisconnectCause.ofLoss(new JedisConnectionException(new SocketException("Broken pipe")));
    JedisConnectionException refusal = new JedisConnectionException("rehearsal");
    refusal.addSuppressed(new ConnectException("Connection refused"));
    DisconnectCause.ofAttempt(refusal);
  }

  /** Ignores actions that concern no connection. */
  public void carryOut(ElectionAction action) {
    if (action instanceof ElectionAction.Connect connect) {
      connect(connect);
    } else if (action instanceof ElectionAction.Send send) {
      Optional.ofNullable(links.get(send.link())).ifPresent(link -> link.offer(action));
    } else if (action instanceof ElectionAction.Execute execute) {
      Optional.ofNullable(links.get(execute.link())).ifPresent(link -> link.offer(action));
    } else if (action instanceof ElectionAction.Close close) {
      Optional.ofNullable(links.get(close.link())).ifPresent(this::close);
      links.remove(close.link());
    } else if (action instanceof ElectionAction.Subscribe subscribe) {
      subscribe(subscribe.nodes());
    } else if (action instanceof ElectionAction.Ask ask && !ask.equals(asked)) {
      asked = ask;
      subscriptions.values().forEach(ElectionSubscription::reconnect);
    } else if (action instanceof ElectionAction.Resubscribe again) {
      Optional.ofNullable(subscriptions.get(again.node()))
          .ifPresent(ElectionSubscription::reconnect);
    } else if (action instanceof ElectionAction.Dial request) {
      CoreAction.Dial dial = request.dial();
      probes.start(request.route(), result -> dialed(dial, result));
    } else if (action instanceof ElectionAction.KillScript request) {
      kills.start(request.kill(), request.route());
    }
    if (closed) {
      close(); // The action has lost a race with closing.
    }
  }

  private void dialed(CoreAction.Dial dial, HandshakeProbes.Result result) {
    boolean connected = result == HandshakeProbes.Result.CONNECTED;
    boolean refused = result == HandshakeProbes.Result.REFUSED;
    participant.accept(new ElectionInput.Dialed(new CoreInput.Dialed(dial, connected, refused)));
  }

  private void connect(ElectionAction.Connect connect) {
    if (Collections.frequency(unfinished.values(), connect.node()) >= MAX_LINKS_PER_NODE) {
      participant.accept(
          new ElectionInput.LinkLost(
              connect.link(),
              "earlier attempts to connect are still blocked, possibly in the credentials provider, the address mapper or DNS",
              CoreInput.LinkDown.Sign.NONE));
      return;
    }
    ElectionLink link =
        new ElectionLink(
            threads.owner(), connect.link(), socket(connect.node()), access, participant);
    links.put(connect.link(), link);
    if (!spareThreads.tryAcquire()) {
      threads.startSoon("link-cmd", this::runLinks);
    }
    boolean queued = false;
    try {
      unfinished.put(link, connect.node());
      queued = waiting.add(link);
    } finally {
      if (!queued) {
        release(link);
      }
    }
  }

  /**
   * Runs one link after the other. Starting a thread can take long on a busy machine, so the
   * attempts to reach a node that is down must not need one each.
   */
  private void runLinks() {
    try {
      while (!closed) {
        ElectionLink link = waiting.poll(SPARE_MILLIS, TimeUnit.MILLISECONDS);
        if (link != null) {
          try {
            link.run();
          } finally {
            release(link);
            link.reportLoss();
          }
        } else if (spareThreads.tryAcquire()) {
          return;
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void close(ElectionLink link) {
    link.close();
    if (waiting.remove(link)) {
      release(link);
    }
  }

  private void release(ElectionLink link) {
    unfinished.remove(link);
    spareThreads.release();
  }

  /** Closes all connections but the subscriptions, including those whose {@code Close} was lost. */
  public void closeCommandLinks() {
    links.values().forEach(this::close);
    links.clear();
  }

  private void subscribe(Set<NodeAddress> nodes) {
    subscriptions.forEach(
        (node, subscription) -> {
          if (!nodes.contains(node)) {
            subscriptions.remove(node);
            subscription.close();
          }
        });
    for (NodeAddress node : nodes) {
      if (!subscriptions.containsKey(node)) {
        ElectionSubscription subscription =
            new ElectionSubscription(
                threads.owner(),
                node,
                socket(node),
                access,
                channels,
                () -> asked,
                keepAlive,
                participant);
        try {
          subscriptions.put(node, subscription);
          threads.startSoon("link-" + node + "-sub", subscription);
        } catch (OutOfMemoryError e) {
          subscriptions.remove(node);
          throw e;
        }
      }
    }
  }

  /** The participant names its connections itself, because the name is part of the protocol. */
  private LinkSocket socket(NodeAddress node) {
    return access.socket(node, null, TIMING);
  }

  @Override
  public void close() {
    closed = true;
    probes.close();
    kills.close();
    links.values().forEach(ElectionLink::close);
    subscriptions.values().forEach(ElectionSubscription::close);
  }
}
