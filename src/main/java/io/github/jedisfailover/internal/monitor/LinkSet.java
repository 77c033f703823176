package io.github.jedisfailover.internal.monitor;

import io.github.jedisfailover.internal.base.runtime.DaemonThreads;
import io.github.jedisfailover.internal.base.runtime.SupervisedThread;
import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import io.github.jedisfailover.internal.monitor.core.message.Target;
import io.github.jedisfailover.internal.monitor.link.Link;
import io.github.jedisfailover.internal.monitor.link.LinkTiming;
import io.github.jedisfailover.internal.monitor.link.NodeLink;
import io.github.jedisfailover.internal.monitor.link.PeerLink;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/** The open links by their far end. */
final class LinkSet implements AutoCloseable {
  private final Map<Target, Link> links = new ConcurrentHashMap<>();
  private final MonitorHost host;
  private final DaemonThreads threads;
  private final Consumer<CoreInput> core;
  private volatile boolean closed;

  LinkSet(MonitorHost host, DaemonThreads threads, Consumer<CoreInput> core) {
    this.host = host;
    this.threads = threads;
    this.core = core;
  }

  void open(Target target) {
    if (closed || links.containsKey(target)) {
      return;
    }
    keep(target, connect(target));
    if (closed) {
      close(); // lost a race with closing
    }
  }

  private void keep(Target target, Link link) {
    while (true) {
      try {
        links.put(target, link);
        return;
      } catch (OutOfMemoryError e) {
        SupervisedThread.awaitMemory(e);
      }
    }
  }

  private Link connect(Target target) {
    long downAfter = host.downAfterMillis(target);
    return target instanceof Target.Redis node
        ? NodeLink.open(
            threads, host.myId(), node, host.access(target), LinkTiming.forNode(downAfter), core)
        : PeerLink.open(
            threads,
            host.myId(),
            (Target.Peer) target,
            host.access(target),
            LinkTiming.forPeer(downAfter),
            core);
  }

  void offer(Target target, CoreAction action) {
    Link link = links.get(target);
    if (link != null) {
      link.offer(action);
    }
  }

  void cut(Target target) {
    Link link = links.get(target);
    if (link != null) {
      link.cut();
    }
  }

  void close(Target target) {
    Link link = links.remove(target);
    if (link != null) {
      link.close();
    }
  }

  @Override
  public void close() {
    closed = true;
    links.values().forEach(Link::close);
    links.clear();
  }
}
