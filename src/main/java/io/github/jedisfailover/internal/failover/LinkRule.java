package io.github.jedisfailover.internal.failover;

/** What comes of links: up, down, pings and their answers, and connections that only seem to be. */
final class LinkRule {
  private static final String NO_DISK = "MISCONF";
  private static final String NO_LOGIN = "NOAUTH";

  private final CoreState s;
  private final InfoRule infos;
  private final HelloRule hellos;

  LinkRule(CoreState state, InfoRule infos, HelloRule hellos) {
    this.s = state;
    this.infos = infos;
    this.hellos = hellos;
  }

  void take(CoreInput input) {
    if (input instanceof CoreInput.LinkUp in) {
      linkUp(in.target());
    } else if (input instanceof CoreInput.LinkDown in) {
      linkDown(in);
    } else if (input instanceof CoreInput.PingSent in) {
      LinkHealth link = link(in.target());
      if (link != null) {
        link.pingSent(s.now);
      }
    } else if (input instanceof CoreInput.Pong in) {
      pong(in);
    } else if (input instanceof CoreInput.HelloSaid in) {
      WatchedNode n = node(in.target());
      if (n != null) {
        n.helloSaid(s.now);
      }
    } else if (input instanceof CoreInput.SavePointsRead in) {
      WatchedNode n = node(in.target());
      if (n != null) {
        n.savePointsRead(in.configured());
      }
    } else if (input instanceof CoreInput.InfoRead in) {
      WatchedNode n = node(in.target());
      if (n != null) {
        boolean before = n.process().isRebooting();
        infos.read(s.groups.get(n.target.master()), n, in.info(), in.number());
        if (n.process().isRebooting() && !before) {
          ping(n.link, n.target); // whether it loads its data
        }
      }
    }
  }

  private void pong(CoreInput.Pong in) {
    LinkHealth link = link(in.target());
    if (link == null) {
      return;
    }
    link.pong(s.now, valid(in.reply()));
    WatchedNode n = node(in.target());
    if (n == null) {
      return;
    }
    boolean refusesWrites = in.reply().startsWith(NO_DISK);
    link.replied(s.now, in.reply().startsWith(NO_LOGIN), refusesWrites);
    boolean pong = in.reply().startsWith("PONG");
    if (pong && n.loads()) {
      s.askInfo(n); // what it has
    }
    if (refusesWrites || pong) {
      n.process().endReboot(); // it has loaded its data
    } else if (in.reply().startsWith("BUSY") && n.sDown() && !n.progress().scriptKillSent()) {
      n.progress().killScript();
      s.act(new CoreAction.KillScript(n.target, in.reply().contains("FUNCTION KILL")));
    }
  }

  /** As Sentinel: a node that loads its data, or has lost its master, is alive. */
  private boolean valid(String reply) {
    return reply.startsWith("PONG")
        || reply.startsWith("LOADING")
        || reply.startsWith("MASTERDOWN")
        || reply.startsWith(NO_DISK) && s.departures.fullDisk();
  }

  void pingNodes(Group g) {
    long often = g.settings.downAfterMillis() / (s.departures.closerPings() ? 2 : 1);
    g.nodes().forEach(n -> pingIfDue(n.link, n.target, often));
  }

  void pingPeers() {
    s.peers.values().forEach(p -> pingIfDue(p.link, p.target, patience(p)));
  }

  /** Of the group that calls this peer down first. */
  private long patience(PeerNode peer) {
    long shortest = Long.MAX_VALUE;
    for (Group g : s.groups.values()) {
      if (g.opinions.containsKey(peer)) {
        shortest = Math.min(shortest, g.settings.downAfterMillis());
      }
    }
    return shortest;
  }

  private void pingIfDue(LinkHealth link, Target target, long longest) {
    if (link.pingDue(s.now, Math.min(s.period(Period.PING), longest))) {
      ping(link, target);
    }
  }

  void ping(LinkHealth link, Target target) {
    link.pingAsked(s.now);
    s.act(new CoreAction.Ping(target));
  }

  /**
   * As Sentinel: a connection that has been silent for half the patience is made anew, once it is
   * old enough. The far end may have lost it without a word.
   */
  void cutHalfOpen(Group g) {
    long age = s.period(Period.MIN_LINK_RECONNECT);
    for (WatchedNode n : g.nodes()) {
      if (n.link.seemsHalfOpen(s.now, age, g.settings.downAfterMillis() / 2)) {
        cut(n.link, n.target);
      }
    }
  }

  void cutHalfOpenPeers() {
    long age = s.period(Period.MIN_LINK_RECONNECT);
    for (PeerNode p : s.peers.values()) {
      if (p.link.seemsHalfOpen(s.now, age, patience(p) / 2)) {
        cut(p.link, p.target);
      }
    }
  }

  private void cut(LinkHealth link, Target target) {
    link.cutAsked(s.now);
    s.act(new CoreAction.CutLink(target));
  }

  private void linkUp(Target target) {
    LinkHealth link = link(target);
    if (link == null) {
      return;
    }
    link.connected(s.now);
    ping(link, target);
    WatchedNode n = node(target);
    if (n != null) {
      n.connected();
      infos.ask(s.groups.get(n.target.master()), n);
    } else if (target instanceof Target.Peer peer) {
      PeerNode p = s.peers.get(peer.address());
      s.groups.values().stream()
          .filter(g -> g.opinions.containsKey(p))
          .forEach(g -> hellos.sayTo(g, p));
    }
  }

  private void linkDown(CoreInput.LinkDown in) {
    LinkHealth link = link(in.target());
    if (link == null) {
      return;
    }
    boolean wasUp = link.up();
    link.disconnected(s.now, in.reason(), in.sign());
    WatchedNode n = node(in.target());
    if (n == null) {
      return;
    }
    Group g = s.groups.get(n.target.master());
    if (wasUp) {
      s.report(
          g,
          CoreAction.Level.DEBUG,
          "-cmd-link-reconnection",
          Texts.node(g, n) + " #" + in.reason());
    }
    g.failover().linkLost(n);
  }

  void hint(Group g, CoreInput.Hint in) {
    WatchedNode n = g.node(in.node());
    if (n != null && n.link.up() && s.now - n.infoAskedAt() >= Times.INFO_PERIOD_AWAITED) {
      s.askInfo(n);
      ping(n.link, n.target);
    }
  }

  private LinkHealth link(Target target) {
    if (target instanceof Target.Peer peer) {
      PeerNode p = s.peers.get(peer.address());
      return p == null ? null : p.link;
    }
    WatchedNode n = node(target);
    return n == null ? null : n.link;
  }

  private WatchedNode node(Target target) {
    if (target instanceof Target.Redis redis) {
      Group g = s.groups.get(redis.master());
      return g == null ? null : g.node(redis.address());
    }
    return null;
  }
}
